/**
 * Decompresses one length-prefixed S2 block (github.com/klauspost/compress/s2, a Snappy extension). Returns `false` if
 * it is corrupt. `into` must have room for {@link unpackedLength} bytes.
 */
export function unpackBlock(block: Uint8Array, start: number, into: Uint8Array): boolean {
  let from = start;
  let to = 0;
  let offset = 0;
  const byte = (at: number) => block[at] ?? 0;
  while (from < block.length) {
    const tag = byte(from);
    let length = tag >> 2;
    if ((tag & 3) === 0) {
      // Literal: the length minus one is in the tag, or in up to four bytes after it.
      const extra = Math.max(length - 59, 0);
      if (extra > 0) length = littleEndian(block, from + 1, extra);
      from += 1 + extra;
      length += 1;
      if (length > into.length - to || length > block.length - from) return false;
      into.set(block.subarray(from, from + length), to);
      from += length;
      to += length;
      continue;
    }
    if ((tag & 3) === 1) {
      const far = ((tag & 0xe0) << 3) | byte(from + 1);
      length &= 7;
      from += 2;
      if (far !== 0) offset = far;
      // Repeat: reuses the previous offset, with longer lengths in up to three bytes.
      else if (length >= 5) {
        const extra = length - 4;
        length = littleEndian(block, from, extra) + (longer[extra] ?? 0);
        from += extra;
      }
      length += 4;
    } else {
      const size = (tag & 3) === 2 ? 2 : 4;
      length += 1;
      offset = littleEndian(block, from + 1, size);
      from += 1 + size;
    }
    if (from > block.length || offset === 0 || offset > to || length > into.length - to) return false;
    if (offset >= length) into.copyWithin(to, to - offset, to - offset + length);
    // The source overlaps the bytes being written.
    else for (let at = 0; at < length; at += 1) into[to + at] = into[to + at - offset] ?? 0;
    to += length;
  }
  return to === into.length;
}

const longer = [0, 4, 256, 65_536];

/** A block's decompressed length and the offset of its contents; `null` if the prefix is invalid. */
export function unpackedLength(block: Uint8Array): { readonly length: number; readonly start: number } | null {
  let length = 0;
  for (let at = 0; at < Math.min(5, block.length); at += 1) {
    const byte = block[at] ?? 0;
    length += (byte & 0x7f) * 2 ** (7 * at);
    if (byte < 0x80) return { length, start: at + 1 };
  }
  return null;
}

/** Reads zeros past the end of `bytes`; the caller's bounds checks reject those cases. */
export function littleEndian(bytes: Uint8Array, at: number, size: number): number {
  let value = 0;
  for (let index = size - 1; index >= 0; index -= 1) value = value * 256 + (bytes[at + index] ?? 0);
  return value;
}
