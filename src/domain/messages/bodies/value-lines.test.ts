import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { valueLines } from './value-lines.ts';

/** The single line of a scalar value. */
const line = (value: unknown) => valueLines(value)?.map(({ content }) => content)[0];

describe('the lines of a decoded value', () => {
  it.each<[string, unknown, string, string]>([
    ['a text', 'a\nb', 'text', 'a\nb'],
    ['a string of digits', '1', 'text', '1'],
    ['NaN', Number.NaN, 'number', 'NaN'],
    ['infinity', -Infinity, 'number', '-Infinity'],
    ['the largest 64-bit integer', 2n ** 64n - 1n, 'number', '18446744073709551615'],
    ['nothing', undefined, 'word', 'undefined'],
    ['null', null, 'word', 'null'],
    ['a timestamp', new Date(0), 'word', '1970-01-01T00:00:00.000Z'],
    ['a timestamp out of range', new Date(Number.NaN), 'word', 'no time'],
    ['no bytes', new Uint8Array(), 'bytes', ''],
    ['bytes', new Uint8Array([0, 255, 16]), 'bytes', '00ff10'],
    ['as many bytes as are shown', new Uint8Array(64), 'bytes', '00'.repeat(64)],
    ['one byte more', new Uint8Array(65), 'bytes', `${'00'.repeat(64)}…`],
  ])('show %s', (_, value, type, text) => {
    expect(line(value)).toEqual({ kind: 'value', type, text });
  });

  it('label map entries according to their key type', () => {
    const keys = ['', 'a', 1, -1.5, 2n ** 63n, true, new Uint8Array([0xab]), null, [1], new Map()];
    const lines = valueLines(new Map(keys.map((key) => [key, 0]))) ?? [];
    expect(lines.slice(1, -1).map(({ name }) => name)).toEqual(
      ['', 'a', '1', '-1.5', '9223372036854775808', 'true', 'ab', '?', '?', '?'], // oxfmt-ignore
    );
  });

  it('are cheap for byte arrays of any size', () => {
    const [first] = valueLines(new Uint8Array(64 * 1024 * 1024)) ?? [];
    expect(first?.content).toMatchObject({ type: 'bytes' });
    expect(first?.content.kind === 'value' && first.content.text.length).toBe(129);
  });

  const anything = fc.anything({ withBigInt: true, withDate: true, withMap: true, withTypedArray: true });
  test.prop([anything])('are produced for any value without throwing', (value) => {
    const lines = valueLines(value) ?? [];
    const count = (kind: string) => lines.filter(({ content }) => content.kind === kind).length;
    expect(lines.length).toBeGreaterThan(0);
    expect(count('open')).toBe(count('close'));
  });
});
