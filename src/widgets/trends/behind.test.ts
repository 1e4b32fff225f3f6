import { expect, it } from 'vitest';
import { behindRank, formatBehind } from './behind.tsx';

it.each([
  [null, '—'],
  [{ least: 0, most: 0 }, '0'],
  [{ least: 240_000, most: 240_400 }, '4 min'],
  [{ least: 5000, most: 240_000 }, '≥ 5 s'],
  [{ least: 5000, most: null }, '≥ 5 s'],
  [{ least: 20, most: 240_000 }, '≤ 4 min'],
  [{ least: 20, most: null }, '—'],
])('shows %j as %s', (behind, text) => {
  expect(formatBehind(behind).replaceAll(/\s/g, ' ')).toBe(text);
});

it('does not move a row because it has come into view', () => {
  const behind = { least: 5000, most: 5000 };
  expect([behind, { ...behind, isPassing: true }, null].map((one) => behindRank({ behind: one }))).toEqual([5, 0, 0]);
});
