import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * Decodes a file as UTF-8, or as its byte order mark says. Invalid bytes are replaced, so this is for files in which only
 * ASCII matters.
 */
export function decodeText(bytes: Uint8Array, options?: TextDecoderOptions): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', options).decode(bytes);
}

/** No text file has this character. UTF-16 without a byte order mark has it beside each ASCII character. */
export function hasNul(text: string): boolean {
  return text.includes('\0');
}

/** Like {@link decodeText}, but `null` if a byte is invalid or the file is no text. */
export function unicodeText(bytes: Uint8Array): string | null {
  try {
    const text = decodeText(bytes, { fatal: true });
    return hasNul(text) ? null : text;
  } catch {
    return null;
  }
}
