import { expect, it } from 'vitest';
import { formatExactDuration } from './exact-duration.ts';

it.each([
  [250, '250 ms'],
  [30_000, '30 s'],
  [90_000, '1m30s'],
  [5_400_000, '1 h 30 min'],
  [88_200_000, '24h30m'],
  [604_800_000, '7 d'],
])('%d ms is written as %s', (ms, text) => {
  expect(formatExactDuration(ms).replaceAll(/\s/gu, ' ')).toBe(text);
});
