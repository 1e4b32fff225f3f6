/**
 * Decompresses one length-prefixed S2 block (github.com/klauspost/compress/s2, a Snappy extension). Returns `false` if
 * it is corrupt. `into` must have room for {@link unpackedLength} bytes.
 */
export function unpackBlock(block: Uint8Array, start: number, into: Uint8Array): boolean {
  let from = start;
  let to = 0;
  let offset = 0;
  const source = wordsOf(block);
  const target = wordsOf(into);
  while (from < block.length) {
    const tag = block[from] ?? 0;
    let length = tag >> 2;
    if ((tag & 3) === 0) {
      // Literal: the length minus one is in the tag, or in up to four bytes after it.
      const extra = Math.max(length - 59, 0);
      if (extra > 0) length = littleEndian(block, from + 1, extra);
      from += 1 + extra;
      length += 1;
      if (length > into.length - to || length > block.length - from) return false;
      if (length > short || from + short > block.length || to + short > into.length)
        into.set(block.subarray(from, from + length), to);
      else copyWords(source, from, target, to, length);
      from += length;
      to += length;
      continue;
    }
    if ((tag & 3) === 1) {
      const far = ((tag & 0xe0) << 3) | (block[from + 1] ?? 0);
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
      const isNear = (tag & 3) === 2;
      length += 1;
      from += isNear ? 3 : 5;
      if (from > block.length) return false;
      offset = isNear ? source.getUint16(from - 2, true) : source.getInt32(from - 4, true);
    }
    if (from > block.length || offset <= 0 || offset > to || length > into.length - to) return false;
    if (length <= short && offset >= 4 && to + short <= into.length) copyWords(target, to - offset, target, to, length);
    // If the source overlaps the bytes being written, each step doubles what there is to copy.
    else
      for (let at = 0; at < length; at += offset + at)
        into.copyWithin(to + at, to - offset, to + Math.min(at, length - at - offset));
    to += length;
  }
  return to === into.length;
}

const longer = [0, 4, 256, 65_536];
/** Up to this many bytes, a loop is faster than a call to the platform. */
const short = 64;

const wordsOf = ({ buffer, byteOffset, length }: Uint8Array) => new DataView(buffer, byteOffset, length);

/** Copies 16 bytes a step, so up to 15 too many, which the next tags overwrite. */
function copyWords(source: DataView, from: number, target: DataView, to: number, length: number): void {
  for (let at = 0; at < length; at += 16) {
    target.setInt32(to + at, source.getInt32(from + at, true), true);
    target.setInt32(to + at + 4, source.getInt32(from + at + 4, true), true);
    target.setInt32(to + at + 8, source.getInt32(from + at + 8, true), true);
    target.setInt32(to + at + 12, source.getInt32(from + at + 12, true), true);
  }
}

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
