import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { bytes } from './fixtures/fixtures.ts';
import { raw } from './decode.ts';
import { parseJson } from './json.ts';
import { writeJson } from './write-json.ts';

const parsed = (text: string) => parseJson(bytes(text));
const value = (text: string) => {
  const result = parsed(text);
  if (!result.ok) throw new Error(result.error);
  // The parsed value, with exact integers in place of their markers.
  return raw(result.value);
};

/** Rounds every large integer, as a standard JSON parser would. */
function rounded(of: unknown): unknown {
  if (typeof of === 'bigint') return Number(of);
  if (typeof of !== 'object' || of === null) return of;
  if (Array.isArray(of)) return of.map(rounded);
  return Object.fromEntries(Object.entries(of).map(([key, inner]) => [key, rounded(inner)]));
}

describe('64-bit integers', () => {
  it('stay exact beyond 2^53, and are plain numbers up to that point', () => {
    expect(value('{"a":9007199254740993,"b":9007199254740991,"c":-9007199254740993}')).toEqual({
      a: 9007199254740993n,
      b: 9007199254740991,
      c: -9007199254740993n,
    });
    expect(value('[18446744073709551615,[{"x":9223372036854775807}]]')).toEqual([
      18446744073709551615n,
      [{ x: 9223372036854775807n }],
    ]);
    expect(value('18446744073709551615')).toBe(18446744073709551615n);
  });

  it('are not detected inside strings or field names', () => {
    const text = '{"1234567890123456789":"1234567890123456789","b":"\\"1234567890123456789","c":"\\\\"}';
    expect(value(text)).toEqual(JSON.parse(text));
  });

  it('are parsed correctly next to fractions and exponents', () => {
    expect(value('[0.1234567890123456789,1e21,12345678901234567890]')).toEqual([
      Number('0.1234567890123456789'),
      1e21,
      12345678901234567890n,
    ]);
  });

  it('with too many digits are rounded, and every integer decoder rejects the result', () => {
    expect(value(`[${'9'.repeat(500)}]`)).toEqual([Number.POSITIVE_INFINITY]);
    expect(value('[999999999999999999999]')).toEqual([1e21]);
  });

  it('are found even if strings imitate the surrounding syntax', () => {
    const imitation = '{"a":"x,9007199254740993,","b":[9007199254740993],"c":": 9007199254740993 "}';
    expect(value(imitation)).toEqual({ a: 'x,9007199254740993,', b: [9007199254740993n], c: ': 9007199254740993 ' });
    const escaped = '{"\\",9007199254740993,":1,"n":[ 9007199254740993 , -9007199254740993\n]}';
    expect(value(escaped)).toEqual({ '",9007199254740993,': 1, n: [9007199254740993n, -9007199254740993n] });
  });

  it('cannot be forged with a string', () => {
    const text = 'x:9007199254740993';
    expect(value(`{"a":${JSON.stringify(text)},"b":9007199254740993}`)).toEqual({ a: text, b: 9007199254740993n });
  });

  test.prop([fc.bigInt({ min: -(2n ** 63n), max: 2n ** 64n - 1n })])('round-trip exactly', (integer) => {
    const result = value(`{"n":${integer.toString()},"forced":18446744073709551615}`) as { n: number | bigint };
    expect(BigInt(result.n)).toBe(integer);
    const isSafe = integer <= BigInt(Number.MAX_SAFE_INTEGER) && integer >= BigInt(Number.MIN_SAFE_INTEGER);
    expect(typeof result.n).toBe(isSafe ? 'number' : 'bigint');
  });

  test.prop([fc.json()])('leave the rest of the document unchanged', (text) => {
    expect(rounded(value(`[18446744073709551615,${text}]`))).toEqual([2 ** 64, JSON.parse(text)]);
  });
});

describe('a message', () => {
  it.each(['', '{', '{"a":}', "{'a':1}", '[1,]', 'NaN', '{"a":1}x'])('%j is not JSON', (text) => {
    expect(parsed(text)).toEqual({ ok: false, error: 'not JSON' });
  });

  it('that is not UTF-8 is rejected', () => {
    expect(parseJson(new Uint8Array([0x22, 0xff, 0x22]))).toEqual({ ok: false, error: 'not JSON' });
  });

  it('does not appear in the error', () => {
    expect(JSON.stringify(parsed('{"password":"geheim"'))).not.toContain('geheim');
  });

  it('is rejected above the size limit', () => {
    expect(parseJson(new Uint8Array(64 * 1024 * 1024 + 1))).toMatchObject({ ok: false });
  });

  it('with extreme nesting does not throw, with or without large integers', () => {
    const deep = (inner: string) => '['.repeat(200_000) + inner + ']'.repeat(200_000);
    expect(() => parsed(deep('18446744073709551615'))).not.toThrow();
    expect(() => parsed(deep('1'))).not.toThrow();
  });

  it('with a field named __proto__ does not pollute prototypes', () => {
    const result = value('{"__proto__":{"polluted":18446744073709551615},"a":18446744073709551615}');
    expect(Object.prototype).not.toHaveProperty('polluted');
    expect(Object.getPrototypeOf(result)).toBe(Object.prototype);
  });

  test.prop([fc.uint8Array({ maxLength: 200 })])('of arbitrary bytes never throws', (payload) => {
    expect(typeof parseJson(payload).ok).toBe('boolean');
  });
});

describe('JSON that is parsed and serialised again', () => {
  it('preserves large integers and strings that look like them', () => {
    const text = '{"a":18446744073709551615,"b":"18446744073709551615","c":[1,-9007199254740993]}';
    const result = parsed(text);
    if (!result.ok) throw new Error(result.error);
    expect(writeJson(result.value)).toBe(text);
  });
});
