/**
 * Decodes a UTF-8 or UTF-16 file, with or without a byte order mark. `null`: it is neither, and other encodings cannot
 * be detected.
 */
export function unicodeText(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(unicodeEncoding(bytes), { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Like {@link unicodeText}, but with replacement characters for invalid bytes. For files in which only ASCII matters.
 */
export function decodeText(bytes: Uint8Array): string {
  return new TextDecoder(unicodeEncoding(bytes)).decode(bytes);
}

/** JSON starts with two ASCII characters, so without a byte order mark, leading zero bytes reveal the encoding. */
function unicodeEncoding([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}
