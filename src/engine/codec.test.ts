import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Codec } from './codec.ts';

const codec = new Codec();
const carried = (value: unknown) => codec.decode(Buffer.from(codec.encode(value)));

describe('the codec', () => {
  it.each<[string, unknown]>([
    ['a counter beyond 2^53', 2n ** 64n - 1n],
    ['a small negative bigint', -1n],
    ['numbers that JSON lacks', [Number.NaN, Number.POSITIVE_INFINITY, Number.MAX_SAFE_INTEGER, 0.1]],
    ['bytes', new Uint8Array([0, 255, 7])],
    ['part of a lag series', new Float64Array([1, Number.NaN, 2.5, 4]).subarray(1, 3)],
    ['a map', new Map([['a', { count: 1n }]])],
    ['a set', new Set(['n1', 'n2'])],
    ['a long text that starts with a byte order mark', `\uFEFF${'x'.repeat(500)}`],
    ['a key that starts with one', { [`\uFEFF${'x'.repeat(500)}`]: 1 }],
  ])('carries %s', (_what, value) => {
    expect(carried({ before: 'x', value })).toStrictEqual({ before: 'x', value });
  });

  it('carries a key named __proto__ as data', () => {
    const metadata = carried(JSON.parse('{"__proto__":{"admin":true},"a":1}')) as object;
    expect(JSON.stringify(metadata)).toBe('{"__proto__":{"admin":true},"a":1}');
    expect(Object.getPrototypeOf(metadata)).toBe(Object.prototype);
  });

  it.each([...Object.getOwnPropertyNames(Object.prototype), 'prototype'])('carries metadata with the key %s', (key) => {
    const sent = { metadata: Object.fromEntries([[key, 'x']]) };
    expect(JSON.stringify(carried(sent))).toBe(JSON.stringify(sent));
  });

  it('carries any JSON', async () => {
    for (const text of await fc.sample(fc.json({ stringUnit: 'binary' }), { numRuns: 300, seed: 1 }))
      expect(JSON.stringify(carried(JSON.parse(text)))).toBe(JSON.stringify(JSON.parse(text)));
  });

  it('omits properties that are undefined', () => {
    expect(carried({ a: undefined, b: null })).toStrictEqual({ b: null });
  });

  it('puts a value that was encoded in advance into several messages', () => {
    const row = codec.preencode({ messages: 5n });
    expect([carried({ row }), carried([row])]).toStrictEqual([{ row: { messages: 5n } }, [{ messages: 5n }]]);
  });

  it('carries a file as a reference', () => {
    const range = { file: 7, start: 512, end: 5 * 1024 ** 3 };
    const withFiles = new Codec({
      rangeOf: (value) => (value instanceof Blob ? range : null),
      fileAt: (at) => ({ at }),
    });
    const bytes = withFiles.encode({ files: [new Blob(['x'])] });
    expect(withFiles.decode(bytes)).toStrictEqual({ files: [{ at: range }] });
    expect(() => codec.decode(bytes)).toThrow('expected a file');
    expect(() => withFiles.encode(new Date(0))).toThrow('cannot encode');
  });

  it.each([
    { file: 1, start: -1, end: 1 },
    { file: 1, start: 2, end: 1 },
    { file: 1, start: 0, end: Number.POSITIVE_INFINITY },
  ])('refuses a reference to %o', (range) => {
    const withFiles = new Codec({ rangeOf: () => range, fileAt: (at) => at });
    expect(() => withFiles.decode(withFiles.encode(new Blob([])))).toThrow('expected a file');
  });

  it.each([new Blob(['x']), new Error('x'), new Date(0), new Int32Array(1)])('refuses %o', (value) => {
    expect(() => codec.encode({ value })).toThrow('cannot encode');
  });
});
