import { expect, it } from 'vitest';
import { matcherOf } from './typed-text.ts';

it.each([
  ['a\\u200bb', 'A\u200bB', true],
  ['a\\u200bb', 'ab', false],
  ['a\\u200bb', 'a\\u200bb', true],
  ['caf\u00e9', 'cafe\u0301', true],
  ['cafe\u0301', 'CAF\u00c9', true],
  ['caf\u00e9', 'cafe', false],
  ['a \u00a0b', 'a  b', true],
  ['ΟΔΟΣ', 'ΟΔΟΣΑ', true],
  ['\\u{ffffff}', 'a', false],
])('the filter %j on %j: %s', (filter, text, matches) => {
  expect(matcherOf(filter)(text)).toBe(matches);
});
