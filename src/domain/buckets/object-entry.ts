/** The key of an object's entry: its UTF-8 name in padded URL-safe Base64, as nats.go writes it. */
export function entryOf(name: string): string {
  return urlSafeBase64(new TextEncoder().encode(name));
}

/** With padding, as object stores write names and digests. */
export function urlSafeBase64(bytes: Uint8Array): string {
  return bytes.toBase64({ alphabet: 'base64url' });
}

/** The name that {@link entryOf} has encoded. An entry that encodes none stands for itself. */
export function nameOfEntry(entry: string): string {
  try {
    const bytes = Uint8Array.fromBase64(entry.replaceAll('-', '+').replaceAll('_', '/'));
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return entry;
  }
}

/** Whether the text is a single subject token without wildcards. */
export function isPlainToken(text: string): boolean {
  return /^[\x21-\x7e]+$/.test(text) && !/[.*>]/.test(text);
}
