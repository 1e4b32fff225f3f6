const encoder = new TextEncoder();
const slabBytes = 65_536;
let free = new Uint8Array(0);

/**
 * The text in UTF-8. Short texts share a buffer, because making one takes longer than filling it. So the result is for
 * sending to a server, and not for keeping or for posting to a page.
 */
export function shortLivedBytes(text: string): Uint8Array {
  const most = 3 * text.length;
  if (most > slabBytes / 4) return encoder.encode(text);
  if (most > free.length) free = new Uint8Array(slabBytes);
  const bytes = free.subarray(0, encoder.encodeInto(text, free).written);
  free = free.subarray(bytes.length);
  return bytes;
}
