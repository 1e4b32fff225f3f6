export const asInTextArea = (text: string) => text.replace(/\r\n?/g, '\n');

/** A text that was `shown` and not changed is the stored bytes. An edited one keeps CRLF if every line had it. */
export function editedBytes(stored: Uint8Array, shown: string, edited: string): Uint8Array {
  const lines = asInTextArea(edited);
  if (lines === asInTextArea(shown)) return stored;
  const isCrLf = shown.includes('\r\n') && !/[\r\n]/.test(shown.replaceAll('\r\n', ''));
  return new TextEncoder().encode(isCrLf ? lines.replaceAll('\n', '\r\n') : lines);
}
