import { expect, it } from 'vitest';
import { textFinder } from './find-text.ts';

const found = (text: string, within: string, matchCase = false) => textFinder({ text, matchCase })(within)?.found;

it.each([
  ['(a+)+$', 'x (A+)+$ y', '(A+)+$'],
  ['grüße', 'İİİ GRÜßE!', 'GRÜßE'],
  ['οδοσ', 'ΟΔΟΣ', 'ΟΔΟΣ'],
  ['café', 'cafe\u0301', 'cafe\u0301'],
  ['订单', String.raw`{"a":"\u8BA2\u5355"}`, String.raw`\u8BA2\u5355`],
  ['S & S', String.raw`"S \u0026 S"`, String.raw`S \u0026 S`],
  ['+49', String.raw`"\u002B49"`, String.raw`\u002B49`],
  ['s://a/b', String.raw`"https:\/\/a\/b"`, String.raw`s:\/\/a\/b`],
  [String.raw`C:\temp`, String.raw`"C:\\temp"`, String.raw`C:\\temp`],
  ['say "hi"', String.raw`"say \"hi\""`, String.raw`say \"hi\"`],
  ['émile zoë', String.raw`"\u00c9mile Zo\u00eb"`, String.raw`\u00c9mile Zo\u00eb`],
  ['😀', String.raw`"\ud83d\ude00"`, String.raw`\ud83d\ude00`],
  ['a.c', 'abc', undefined],
])('looks for %s literally in %s', (text, within, match) => {
  expect(found(text, within)).toBe(match);
});

it('matches the case on request', () => {
  expect(found('Ab', 'ab AB', true)).toBeUndefined();
  expect(found('Ab', 'ab Ab', true)).toBe('Ab');
});

it('cuts the text around a match between characters', () => {
  const excerpt = textFinder({ text: 'x', matchCase: true })(`${'😀'.repeat(20)}-x-${'😀'.repeat(99)}`);
  expect(excerpt).toEqual({ before: `…${'😀'.repeat(5)}-`, found: 'x', after: `-${'😀'.repeat(59)}…` });
});
