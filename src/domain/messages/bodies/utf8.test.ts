import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { isReadable, textOf, textStart } from './utf8.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const of = (...values: number[]) => new Uint8Array(values);
const anyText = fc.string({ unit: 'binary', maxLength: 60 });

describe('decoding UTF-8', () => {
  test.prop([anyText])('returns the original text', (text) => {
    expect(textOf(bytes(text))).toBe(text);
  });

  it.each([
    ['a lone continuation byte', of(0x80)],
    ['a truncated character', of(0xe2, 0x82)],
    ['an overlong encoding', of(0xc0, 0xaf)],
    ['a lone surrogate', of(0xed, 0xa0, 0x80)],
    ['a code point out of range', of(0xf4, 0x90, 0x80, 0x80)],
    ['an invalid leading byte', of(0xf8, 0x88, 0x80, 0x80, 0x80)],
  ])('returns null for %s', (_, wrong) => {
    expect(textOf(wrong)).toBeNull();
    expect(textOf(of(0x61, ...wrong, 0x61))).toBeNull();
  });
});

describe('the start of a text', () => {
  test.prop([anyText, fc.nat(200)])(
    'contains every complete character, wherever the bytes are cut',
    (text, maximum) => {
      const whole = bytes(text);
      const start = textStart(whole, maximum);
      const size = Math.min(maximum, whole.length);
      expect(start !== null && text.startsWith(start)).toBe(true);
      // A character is at most four bytes, and only the cut character is missing.
      expect(size - bytes(start ?? '').length).toBeLessThan(4);
    },
  );

  it('is null if the last bytes before the cut do not start a valid character', () => {
    for (const wrong of [0xff, 0xc0, 0x80])
      for (const place of [157, 158, 159]) {
        const body = new Uint8Array(200).fill(0x61);
        body[place] = wrong;
        expect(textStart(body, 160)).toBeNull();
      }
    // A euro sign whose second byte belongs to another character.
    expect(textStart(of(0x61, 0xe2, 0x41, 0x61), 3)).toBeNull();
    expect(textStart(of(0xff, 0xff), 1)).toBeNull();
  });

  it('is decoded without state left over from the previous call', () => {
    expect(textStart(of(0x61, 0xe2, 0x82, 0xac), 2)).toBe('a');
    expect(textStart(of(0xff, 0xff), 1)).toBeNull();
    expect(textStart(of(0x62, 0x63, 0x64), 2)).toBe('bc');
  });
});

describe('text is readable', () => {
  it.each([
    ['', true],
    ['\n\r\t', true],
    ['a'.repeat(9) + '\u001b', true],
    ['a'.repeat(8) + '\u001b', false],
    ['a'.repeat(9) + '\u0085', true],
    ['a'.repeat(100) + '\u0000', false],
    ['a'.repeat(5_000) + '\u0001'.repeat(5_000), true],
    ['\u200b\ufeff\u202e', true],
  ])('with at most one control character in ten: %j', (text, readable) => {
    expect(isReadable(text)).toBe(readable);
  });
});
