import { deflateSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { decompressBody } from './decompress-body.ts';

const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
const maximum = 8 * 1024 * 1024;

/** A zstd frame header with an 8 MiB window. */
const head = [0x28, 0xb5, 0x2f, 0xfd, 0x00, 13 << 3];

/** Four-byte RLE blocks, each expanding to `size` repetitions of one byte. */
function runs(count: number, size: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => {
    const header = (size << 3) | (1 << 1) | (index === count - 1 ? 1 : 0);
    return [header & 0xff, (header >> 8) & 0xff, (header >> 16) & 0xff, 0x61];
  }).flat();
}

describe('a compressed payload', () => {
  it('is decompressed from gzip, zlib and zstd', async () => {
    const json = '{"hello":"world"}';
    for (const [body, packing] of [
      [gzipSync(json), 'gzip'],
      [deflateSync(json), 'zlib'],
    ] as const) {
      const opened = await decompressBody(new Uint8Array(body), '');
      expect(opened).toMatchObject({ kind: 'opened', packing, whole: true });
      expect(opened?.kind === 'opened' && text(opened.bytes)).toBe(json);
    }
    // Generated with the zstd CLI.
    const zstd = Uint8Array.from(atob('KLUv/QRogQAAeyJoZWxsbyI6InpzdGQifcZFDo4='), (character) =>
      character.charCodeAt(0),
    );
    const opened = await decompressBody(zstd, '');
    expect(opened?.kind === 'opened' && text(opened.bytes)).toBe('{"hello":"zstd"}');
  });

  it('is decompressed only up to the size limit', async () => {
    const gzip = await decompressBody(new Uint8Array(gzipSync(new Uint8Array(3 * maximum))), '');
    expect(gzip).toMatchObject({ kind: 'opened', whole: false });
    expect(gzip?.kind === 'opened' && gzip.bytes.length).toBe(maximum);
    const zstd = await decompressBody(new Uint8Array([...head, ...runs(200, 128 * 1024)]), '');
    expect(zstd).toMatchObject({ kind: 'opened', packing: 'zstd', whole: false });
    expect(zstd?.kind === 'opened' && zstd.bytes.length).toBe(maximum);
  });

  it('is not decompressed if its window exceeds the size limit', async () => {
    const greedy = [0x28, 0xb5, 0x2f, 0xfd, 0x00, 20 << 3, ...runs(2, 1)];
    expect(await decompressBody(new Uint8Array(greedy), '')).toEqual({ kind: 'notOpened', packing: 'zstd' });
    // The same applies when it follows a frame with a small window.
    const second = new Uint8Array([...head, ...runs(1, 1), ...greedy]);
    expect(await decompressBody(second, '')).toEqual({ kind: 'damaged', packing: 'zstd' });
  });

  it('of a few bytes allocates no more than the limit, whatever size its blocks declare', async () => {
    const before = process.memoryUsage().arrayBuffers;
    const blocks = new Uint8Array([...head, ...runs(250, 2 ** 21 - 1)]);
    expect(await decompressBody(blocks, '')).toEqual({ kind: 'damaged', packing: 'zstd' });
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(100_000_000);
  });

  it('is decompressed across all frames, block by block', async () => {
    const frames = new Uint8Array([...head, ...runs(3, 2), ...head, ...runs(1, 1)]);
    expect(await decompressBody(frames, '')).toMatchObject({ kind: 'opened', whole: true });
    const opened = await decompressBody(frames, '');
    expect(opened?.kind === 'opened' && text(opened.bytes)).toBe('aaaaaaa');
    expect(await decompressBody(frames.subarray(0, -1), '')).toEqual({ kind: 'damaged', packing: 'zstd' });
  });

  it('is reported as damaged or unsupported where that applies', async () => {
    const cut = new Uint8Array(gzipSync('hello world, hello world')).subarray(0, 20);
    expect(await decompressBody(cut, '')).toEqual({ kind: 'damaged', packing: 'gzip' });
    const s2 = new Uint8Array([0xff, 6, 0, 0, 0x53, 0x32, 0x73, 0x54, 0x77, 0x4f]);
    expect(await decompressBody(s2, '')).toEqual({ kind: 'notOpened', packing: 's2' });
  });

  it('is not detected in text, or in bytes that merely start with a similar signature', async () => {
    expect(await decompressBody(new TextEncoder().encode('x^2'), 'gzip')).toBeNull();
    expect(await decompressBody(new Uint8Array([0x78, 0x9c, 0xff, 0xff]), '')).toBeNull();
    expect(await decompressBody(new Uint8Array([0x78, 0x9c, 0xff, 0xff]), 'deflate')).toMatchObject({
      kind: 'damaged',
    });
    expect(await decompressBody(new Uint8Array(), 'gzip')).toBeNull();
  });
});
