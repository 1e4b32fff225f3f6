import type { Result } from '#lib/result.ts';

/** The largest `max_payload` that NATS supports: a larger file is not read into memory at all. */
export const maxBodyBytes = 64 * 1024 * 1024;

/** A file selected as a message body or a key's value. */
export interface BodyFile {
  readonly name: string;
  readonly size: number;
  readonly content: Result<Uint8Array, 'reading' | 'tooLarge' | 'unreadable'>;
}

/** Nothing may be sent while this is true, or the text would be sent instead of the file. */
export function lacksContent(file: BodyFile | null): boolean {
  return file?.content.ok === false;
}

/** The file's content if one was read, otherwise the text. */
export function bodyOf(text: string, file: BodyFile | null): Uint8Array {
  return file?.content.ok === true ? file.content.value : new TextEncoder().encode(text);
}
