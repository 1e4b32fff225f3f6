import { expect, it } from 'vitest';
import { fitsAnotherPage } from './page-memory.ts';

it('keeps room for the pages that have just opened, until their memory shows', () => {
  const openedAt = Array<number>(50).fill(0);
  expect([1000, 20_000].map((now) => fitsAnotherPage(openedAt, now, 100 * 2 ** 20))).toEqual([false, true]);
});
