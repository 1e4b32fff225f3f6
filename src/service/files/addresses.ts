import { randomBytes } from 'node:crypto';

/** Files travel under this path, relative to the pages. */
export const filesPath = 'blobs/';

/** An address that only the page which is told of it can know. */
export function newAddress(): string {
  return `${filesPath}${randomBytes(24).toString('hex')}`;
}
