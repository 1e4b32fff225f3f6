import { isReadable, textStart } from './utf8.ts';

export type BodyCompression = 'gzip' | 'zlib' | 'zstd' | 'snappy' | 's2' | 'lz4';

const magics: readonly (readonly [BodyCompression, readonly number[]])[] = [
  ['gzip', [0x1f, 0x8b, 0x08]],
  ['zstd', [0x28, 0xb5, 0x2f, 0xfd]],
  // Both start with a ten-byte chunk that names the format.
  ['snappy', [0xff, 0x06, 0x00, 0x00, 0x73, 0x4e, 0x61, 0x50, 0x70, 0x59]],
  ['s2', [0xff, 0x06, 0x00, 0x00, 0x53, 0x32, 0x73, 0x54, 0x77, 0x4f]],
  ['lz4', [0x04, 0x22, 0x4d, 0x18]],
];

/** Rules out most bodies at once. */
const firstBytes = new Set(magics.map(([, bytes]) => bytes[0]));

/** A `Map`, because the header value could match an `Object.prototype` property. */
const named: ReadonlyMap<string, BodyCompression> = new Map([
  ['gzip', 'gzip'],
  ['x-gzip', 'gzip'],
  ['deflate', 'zlib'],
  ['zlib', 'zlib'],
  ['zstd', 'zstd'],
  ['snappy', 'snappy'],
  ['s2', 's2'],
  ['lz4', 'lz4'],
]);

/**
 * Detects compression from the first bytes or, for binary data, from the `Content-Encoding` header. Returns `null` if
 * none is detected.
 */
export function detectCompression(body: Uint8Array, encoding: string): BodyCompression | null {
  const magic = firstBytes.has(body[0]) && magics.find(([, bytes]) => bytes.every((byte, at) => body[at] === byte));
  if (magic) return magic[0];
  const suggested = named.get(encoding) ?? (isZlib(body[0], body[1]) ? 'zlib' : null);
  const start = suggested && textStart(body, 4096);
  return start !== null && isReadable(start) ? null : suggested;
}

/** Method 8, a window of at most 32 KiB, and a header divisible by 31 (RFC 1950). */
function isZlib(method: number | undefined, flags: number | undefined): boolean {
  if (method === undefined || flags === undefined) return false;
  return (method & 0x0f) === 8 && method >> 4 <= 7 && (flags & 0x20) === 0 && (method * 256 + flags) % 31 === 0;
}
