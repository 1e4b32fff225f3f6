import { expect, it } from 'vitest';
import { memoryLocks } from '#testing/engine/locks.ts';
import { exclusiveRunner } from './exclusive.ts';

it('runs one task at a time across all callers of the same lock', async () => {
  const locks = memoryLocks();
  const [one, other] = [exclusiveRunner(locks, () => 'x'), exclusiveRunner(locks, () => 'x')];
  let end: () => void = () => undefined;
  const first = one(() => new Promise<void>((resolve) => (end = resolve)));
  expect(await other(() => Promise.resolve('second'))).toBeNull();
  end();
  await first;
  expect(await other(() => Promise.resolve('third'))).toBe('third');
});

it('still runs if the browser denies locks, and propagates errors from the task', async () => {
  const refuse = () => Promise.reject(new DOMException('storage is switched off', 'SecurityError'));
  expect(await exclusiveRunner({ request: refuse }, () => 'x')(() => Promise.resolve('done'))).toBe('done');
  const failing = exclusiveRunner(memoryLocks(), () => 'x')(() => Promise.reject(new Error('a bug')));
  await expect(failing).rejects.toThrow('a bug');
});
