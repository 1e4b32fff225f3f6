import { mark } from './json';

const markedInteger = new RegExp(`"${mark}(-?\\d+)"`, 'g');

/** Serialises what `parseJson` read, with the original integers. In a separate module because the read-only engine does not need it. */
export function writeJson(value: unknown): string {
  return JSON.stringify(value).replaceAll(markedInteger, '$1');
}
