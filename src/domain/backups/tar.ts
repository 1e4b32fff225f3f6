/** The tar block size, in bytes. */
export const tarBlock = 512;

/** The header fields of an entry that a backup needs. */
export type TarHeader =
  | { readonly kind: 'file'; readonly name: string; readonly size: number }
  /** Metadata for the next entry, such as a long name. */
  | { readonly kind: 'extended'; readonly name: string; readonly size: number }
  /** A directory or other non-file entry. */
  | { readonly kind: 'other'; readonly name: string; readonly size: number }
  /** A block of zeros. */
  | { readonly kind: 'end' };

/** The largest size that fits in eleven octal digits. */
const maxOctalSize = 8 ** 11 - 1;

/** Builds a POSIX ustar file header. `seconds`: the modification time, as Unix time. */
export function tarHeader(name: string, size: number, seconds: number): Uint8Array<ArrayBuffer> {
  const block = new Uint8Array(tarBlock);
  const put = (at: number, text: string) => block.set(new TextEncoder().encode(text), at);
  const octal = (value: number, digits: number) => value.toString(8).padStart(digits, '0');
  if (name.length > 99 || size > maxOctalSize) throw new Error('does not fit the head of a tar');
  put(0, name);
  put(100, '0000600\0');
  put(108, '0000000\0');
  put(116, '0000000\0');
  put(124, `${octal(size, 11)}\0`);
  put(136, `${octal(Math.floor(seconds), 11)}\0`);
  put(148, '        ');
  put(156, '0');
  put(257, 'ustar\x0000');
  put(148, `${octal(sumOf(block), 6)}\0 `);
  return block;
}

/** Returns `null` if the checksum is wrong or the block is not a header. */
export function readTarHeader(block: Uint8Array): TarHeader | null {
  if (block.every((byte) => byte === 0)) return { kind: 'end' };
  const stated = octalAt(block, 148, 8);
  const spaced = block.slice();
  spaced.fill(0x20, 148, 156);
  const size = octalAt(block, 124, 12);
  if (stated !== sumOf(spaced) || size === null) return null;
  const prefix = textAt(block, 345, 155);
  const short = textAt(block, 0, 100);
  const isPosix = textAt(block, 257, 5) === 'ustar' && block[262] === 0;
  const name = isPosix && prefix !== '' ? `${prefix}/${short}` : short;
  const type = String.fromCharCode(block[156] ?? 0);
  const kind = type === '0' || type === '\0' ? 'file' : type === 'x' || type === 'g' ? 'extended' : 'other';
  return { kind, name, size };
}

/** The number of zero bytes that pad a file of this size to a full block. */
export function tarPadding(size: number): number {
  return (tarBlock - (size % tarBlock)) % tarBlock;
}

function sumOf(block: Uint8Array): number {
  return block.reduce((sum, byte) => sum + byte, 0);
}

function textAt(block: Uint8Array, at: number, length: number): string {
  const bytes = block.subarray(at, at + length);
  const end = bytes.indexOf(0);
  return new TextDecoder().decode(end < 0 ? bytes : bytes.subarray(0, end));
}

/**
 * Parses space-padded octal digits or, if the first bit is set, the binary format that GNU tar uses for large values.
 */
function octalAt(block: Uint8Array, at: number, length: number): number | null {
  if (((block[at] ?? 0) & 0x80) !== 0) {
    const bytes = block.subarray(at + 1, at + length);
    const value = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
    return Number.isSafeInteger(value) ? value : null;
  }
  const digits = textAt(block, at, length).trim();
  return /^[0-7]*$/.test(digits) ? Number.parseInt(digits === '' ? '0' : digits, 8) : null;
}
