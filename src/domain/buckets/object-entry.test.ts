import { expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { entryOf, isPlainToken } from './object-entry.ts';

it('an entry encodes the name as UTF-8, as other clients do', () => {
  expect(entryOf('a file.bin')).toBe('YSBmaWxlLmJpbg==');
  expect(entryOf('ünï')).toBe(Buffer.from('ünï').toString('base64'));
  expect(entryOf('漢字 🙂 ~?')).toBe(Buffer.from('漢字 🙂 ~?').toString('base64url') + '=');
});

it('a token has no space, dot or wildcard', () => {
  for (const token of ['a', 'Zx-_=9', '$']) expect(isPlainToken(token)).toBe(true);
  for (const token of ['', 'a.b', '*', '>', 'a b', 'ü', 'a\n', '\u0000']) expect(isPlainToken(token)).toBe(false);
});

test.prop([fc.string({ unit: 'binary' })])('an entry is a single token for any name and decodes back to it', (name) => {
  const entry = entryOf(name);
  expect(Buffer.from(entry, 'base64url').toString()).toBe(name);
  expect(entry === '' || isPlainToken(entry)).toBe(true);
  expect(entry.length % 4).toBe(0);
});

it('an entry for the longest name is computed quickly', () => {
  expect(entryOf('x'.repeat(1_000_000))).toHaveLength(1_333_336);
});
