/** The key of an object's entry: its UTF-8 name in padded URL-safe Base64, as nats.go writes it. */
export function entryOf(name: string): string {
  const bytes = Array.from(new TextEncoder().encode(name), (byte) => String.fromCharCode(byte));
  return btoa(bytes.join('')).replaceAll('+', '-').replaceAll('/', '_');
}

/** The name that {@link entryOf} has encoded. An entry that encodes none stands for itself. */
export function nameOfEntry(entry: string): string {
  try {
    const bytes = atob(entry.replaceAll('-', '+').replaceAll('_', '/'));
    return new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
  } catch {
    return entry;
  }
}

/** Whether the text is a single subject token without wildcards. */
export function isPlainToken(text: string): boolean {
  return /^[\x21-\x7e]+$/.test(text) && !/[.*>]/.test(text);
}
