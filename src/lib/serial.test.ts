import { expect, it } from 'vitest';
import { shared } from './serial.ts';

it('a shared task runs once for all who ask in time, and again for those who ask while it runs', async () => {
  const runs: PromiseWithResolvers<string>[] = [];
  const ask = shared(() => runs[runs.push(Promise.withResolvers()) - 1]!.promise);
  const early = Promise.allSettled([ask(), ask()]);
  await expect.poll(() => runs.length).toBe(1);
  const late = Promise.all([ask(), ask()]);
  runs[0]!.reject('first');
  expect(await early).toMatchObject([{ reason: 'first' }, { reason: 'first' }]);
  await expect.poll(() => runs.length).toBe(2);
  runs[1]!.resolve('second');
  expect([await late, runs.length]).toEqual([['second', 'second'], 2]);
});
