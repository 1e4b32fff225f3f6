import { expect, test } from 'vitest';
import { unescaped } from '#lib/typed-text.ts';
import { fc, test as property } from '#testing/property.ts';
import { literal, literalContent, shorten } from './literal.ts';

test.each([
  ['right-to-left override', 'safe\u202Egnp.exe', 'safe\\u202egnp.exe'],
  ['controls and what has no width', 'a\nb\u0000\u200bc', 'a\\u000ab\\u0000\\u200bc'],
  ['a mark for Arabic', 'a\u061cb', 'a\\u061cb'],
  ['a soft hyphen', 'a\u00adb', 'a\\u00adb'],
  ['a space that is none', 'a\u00a0b', 'a\\u00a0b'],
  ['letters without a shape', 'a\u3164b', 'a\\u3164b'],
  ['tags beyond 16 bits', 'a\u{e0041}b', 'a\\u{e0041}b'],
  ['an accent that is not composed', 'cafe\u0301', 'cafe\\u0301'],
  ['Hangul that is not composed', '\u1112\u1161', '\u1112\\u1161'],
  ['the twin of a letter', '\u212a', '\\u212a'],
  ['a variation selector', 'a\ufe0f', 'a\\ufe0f'],
  ['a backslash before an escape', '\\\u202e', '\\\\\\u202e'],
  ['half a character', 'a\ud800b', 'a\\ud800b'],
])('%s is escaped', (_, text, shown) => {
  expect(literal(text)).toBe(shown);
});

test('a name containing a literal escape sequence is distinguishable from the escaped character', () => {
  expect(literal('a\\u202eb')).not.toBe(literal('a\u202eb'));
});

test('spaces that a browser would collapse are preserved', () => {
  expect(literal(' a  b ')).toBe('\u00a0a \u00a0b\u00a0');
});

test('markup and non-Latin scripts are unchanged', () => {
  expect(literal('<img src=x onerror=alert(1)>')).toBe('<img src=x onerror=alert(1)>');
  expect(literal('订单 заказы \\d+ 🚀 ❤️ café हिंदी')).toBe('订单 заказы \\d+ 🚀 ❤️ café हिंदी');
});

property.prop([fc.string({ unit: 'binary' }), fc.string({ unit: 'binary' })])(
  'different texts never look the same',
  (a, b) => {
    if (a !== b) expect(literal(a)).not.toBe(literal(b));
  },
);

property.prop([fc.string({ unit: 'binary', maxLength: 40 }), fc.integer({ min: 3, max: 20 })])(
  'a shortened text keeps its ends and cuts no character in half',
  (text, maximum) => {
    const whole = literal(text);
    const short = shorten(whole, maximum);
    expect(Array.from(short).length).toBeLessThanOrEqual(Math.max(maximum, 0));
    expect(short).not.toMatch(/\p{Cs}/u);
    if (short !== whole) expect(whole.startsWith(short.split('…')[0]!)).toBe(true);
  },
);

test('a long name keeps both ends', () => {
  expect(shorten('x'.repeat(4096) + 'end', 11)).toBe('xxxxx…xxend');
  expect(shorten('short', 11)).toBe('short');
});

const piece = fc.constantFrom(...Array.from('\\ue{ \u00a0\u0301\u00e9\u202e\u{e0041}'), 'u202e');

property.prop([fc.string({ unit: piece })])('a name can be read back from what is shown', (name) => {
  expect(unescaped(literal(name).replaceAll('\u00a0', ' '))).toBe(name);
});

test('a body keeps its separate accents', () => {
  expect(literalContent('cafe\u0301\u202e')).toBe('cafe\u0301\\u202e');
});
