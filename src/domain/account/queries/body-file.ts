import type { Result } from '../../../lib/result';

/** The largest `max_payload` that NATS supports: a larger file is not read into memory at all. */
export const maxBodyBytes = 64 * 1024 * 1024;

/** A file that was chosen as the body of a message or the value of a key. */
export interface BodyFile {
  readonly name: string;
  readonly size: number;
  readonly content: Result<Uint8Array, 'reading' | 'tooLarge' | 'unreadable'>;
}

/** Nothing may be sent while it is so: the text would go in place of the file. */
export function lacksContent(file: BodyFile | null): boolean {
  return file?.content.ok === false;
}

/** Of the file where one was read, else of the text. */
export function bodyOf(text: string, file: BodyFile | null): Uint8Array {
  return file?.content.ok === true ? file.content.value : new TextEncoder().encode(text);
}
