import { extension } from '#engine/codec.ts';

/** The extensions whose content is MessagePack again. */
const nesting: readonly number[] = [extension.entries, extension.map, extension.set, extension.nested, extension.file];
/** Room for the digits of any 64-bit counter. Converting millions of them would take minutes. */
const maxBigintBytes = 32;

/**
 * Whether MessagePack announces at most so many values, without decoding it: the decoder allocates each list in the
 * size that its header announces. May throw if the bytes are cut off.
 * https://github.com/msgpack/msgpack/blob/master/spec.md#formats
 */
export function hasAtMostValues(bytes: Uint8Array, max: number): boolean {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  const unsigned = (width: number) => {
    const value = width === 1 ? view.getUint8(at) : width === 2 ? view.getUint16(at) : view.getUint32(at);
    at += width;
    return value;
  };
  const skip = (length: number) => {
    at += length;
    return 0;
  };
  const inExtension = (length: number) => {
    const type = unsigned(1);
    if (type === extension.bigint) return length > maxBigintBytes ? Infinity : 1;
    return nesting.includes(type) ? 1 : skip(length);
  };
  /** Moves past one header, and returns how many values it announces. */
  const next = (): number => {
    const head = unsigned(1);
    if (head < 0x80 || head >= 0xe0) return 0;
    if (head < 0x90) return 2 * (head - 0x80);
    if (head < 0xa0) return head - 0x90;
    if (head < 0xc0) return skip(head - 0xa0);
    if (head < 0xc4) return 0;
    if (head < 0xc7) return skip(unsigned(2 ** (head - 0xc4)));
    if (head < 0xca) return inExtension(unsigned(2 ** (head - 0xc7)));
    if (head < 0xcc) return skip(4 * (head - 0xc9));
    if (head < 0xd4) return skip(2 ** (head % 4));
    if (head < 0xd9) return inExtension(2 ** (head - 0xd4));
    if (head < 0xdc) return skip(unsigned(2 ** (head - 0xd9)));
    return (head < 0xde ? 1 : 2) * unsigned(head % 2 === 0 ? 2 : 4);
  };
  let announced = 1;
  for (let seen = 0; seen < announced; seen += 1) {
    announced += next();
    if (announced > max) return false;
  }
  return at === bytes.length;
}
