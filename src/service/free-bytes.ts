/*
 * V8 collects the whole heap for about every 25 MB of buffers that it has not freed yet. For a file on its way, that costs more
 * than all other work, so whoever is the last to use a part of it frees it.
 */

/** Smaller ones are not worth it, and may be shared or constant. */
const minBytes = 16 * 1024;

/** Frees bytes that have their buffer to themselves. They are empty from then on. */
export function freeBytes({ buffer, byteLength }: Uint8Array): void {
  if (byteLength >= minBytes && byteLength === buffer.byteLength && buffer instanceof ArrayBuffer) buffer.transfer(0);
}

/** The same for the payload of a message, if its buffer has only the line that announces it, and its end, besides. */
export function freePayload({ buffer, byteOffset, byteLength }: Uint8Array): void {
  const all = new Uint8Array(buffer);
  if (byteOffset + byteLength + '\r\n'.length === all.length && all.indexOf(0x0a) + 1 === byteOffset) freeBytes(all);
}
