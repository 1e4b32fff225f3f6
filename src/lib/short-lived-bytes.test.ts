import { expect, it } from 'vitest';
import { shortLivedBytes } from './short-lived-bytes.ts';

it('texts of any length and script keep their bytes while later ones are encoded', () => {
  const texts = Array.from({ length: 120 }, (_, at) => ['a', '流', '😀', '\ud800'][at % 4]!.repeat(50 * at));
  const all = texts.map(shortLivedBytes);
  expect(all.map((bytes) => bytes.toHex())).toEqual(texts.map((text) => Buffer.from(text).toString('hex')));
});
