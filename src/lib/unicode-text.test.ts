import { expect, it } from 'vitest';
import { unicodeText } from './unicode-text.ts';

const text = '{"description": "München, Gebäude 4 €"}';
const utf16 = (what: string) => new Uint8Array(Uint16Array.from(what, (one) => one.charCodeAt(0)).buffer);
const swapped = (bytes: Uint8Array) => bytes.map((_, at) => bytes[at ^ 1] ?? 0);

it.each([
  ['UTF-8', new TextEncoder().encode(text)],
  ['UTF-8 with a byte order mark', new TextEncoder().encode(`\ufeff${text}`)],
  ['UTF-16 with a byte order mark', utf16(`\ufeff${text}`)],
  ['UTF-16 big-endian with a byte order mark', swapped(utf16(`\ufeff${text}`))],
])('a file in %s is decoded', (_, bytes) => {
  expect(unicodeText(bytes)).toBe(text);
});

it.each([
  ['UTF-16 without a byte order mark', utf16('hunter2')],
  ['UTF-16 big-endian without a byte order mark', swapped(utf16('hunter2'))],
  ['Windows-1252', Uint8Array.from(text.replace('€', ''), (letter) => letter.charCodeAt(0))],
  ['Shift JIS', new Uint8Array([0x7b, 0x22, 0x93, 0xfa, 0x96, 0x7b, 0x22, 0x7d])],
  ['half of a character in UTF-16', utf16('\ufeff{\ud83d}')],
  ['a compressed archive', new Uint8Array([0xff, 0x06, 0, 0, 0x73, 0x4e])],
])('%s cannot be decoded', (_, bytes) => {
  expect(unicodeText(bytes)).toBeNull();
});
