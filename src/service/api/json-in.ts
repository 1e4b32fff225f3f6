import { decodeText } from '#lib/unicode-text.ts';

/** `null` if the bytes are no JSON. */
export function jsonIn(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(decodeText(bytes));
  } catch {
    return null;
  }
}
