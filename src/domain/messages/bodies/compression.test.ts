import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { detectCompression } from './compression.ts';

const of = (...values: number[]) => new Uint8Array(values);
const bytes = (text: string) => new TextEncoder().encode(text);
/** Neither text nor a known magic number. */
const opaque = of(0xff, 0xfe, 0xfd, 0xfc);

describe('compression detection', () => {
  it.each([
    ['gzip', of(0x1f, 0x8b, 0x08)],
    ['zstd', of(0x28, 0xb5, 0x2f, 0xfd)],
    ['lz4', of(0x04, 0x22, 0x4d, 0x18)],
    ['s2', of(0xff, 6, 0, 0, ...bytes('S2sTwO'))],
    ['snappy', of(0xff, 6, 0, 0, ...bytes('sNaPpY'))],
  ])('recognizes %s by its full magic number, but not without the last byte', (packing, mark) => {
    expect(detectCompression(mark, '')).toBe(packing);
    expect(detectCompression(of(...mark, 0xff, 0xff), 'zlib')).toBe(packing);
    expect(detectCompression(mark.subarray(0, -1), '')).not.toBe(packing);
  });

  it.each([
    ['gzip', 'gzip'],
    ['x-gzip', 'gzip'],
    ['deflate', 'zlib'],
    ['zlib', 'zlib'],
    ['zstd', 'zstd'],
    ['snappy', 'snappy'],
    ['s2', 's2'],
    ['lz4', 'lz4'],
    ['br', null],
    ['identity', null],
    ['gzip, zstd', null],
    ['', null],
  ])('uses the header %j when there is no magic number: %s', (encoding, packing) => {
    expect(detectCompression(opaque, encoding)).toBe(packing);
    expect(detectCompression(bytes('a text'), encoding)).toBeNull();
    expect(detectCompression(of(), encoding)).toBeNull();
  });

  it.each(['constructor', '__proto__', 'tostring', 'toString', 'valueOf', 'hasOwnProperty'])(
    'ignores Object.prototype property names: %s',
    (encoding) => {
      expect(detectCompression(opaque, encoding)).toBeNull();
    },
  );

  it('recognizes zlib by a valid header: eight window sizes, four levels, one check value each', () => {
    const methods = [...Array.from({ length: 16 }, (_, size) => (size << 4) | 8), 0x70, 0x77, 0x79];
    const pairs = methods.flatMap((method) => Array.from({ length: 256 }, (_, flags) => [method, flags]));
    const taken = pairs.filter((pair) => detectCompression(of(...pair, 0xff), '') === 'zlib');
    expect(taken).toHaveLength(32);
    for (const [method = 0, flags = 0] of taken) expect(((method << 8) | flags) % 31).toBe(0);
    expect(taken).toEqual(expect.arrayContaining([[0x78, 0x01], [0x78, 0x9c], [0x78, 0xda], [0x08, 0x1d]])); // oxfmt-ignore
    expect(taken.every(([method = 0]) => (method & 15) === 8 && method <= 0x78)).toBe(true);
  });

  const packings = ['gzip', 'zlib', 'zstd', 'snappy', 's2', 'lz4', null];
  test.prop([fc.uint8Array({ maxLength: 40 }), fc.string()])(
    'returns a known compression or null for any bytes and header',
    (body, encoding) => {
      expect(packings).toContain(detectCompression(body, encoding));
    },
  );
});
