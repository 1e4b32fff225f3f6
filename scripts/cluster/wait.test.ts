import { expect, test } from 'vitest';
import { within } from './wait.ts';

test('a wait that never ends fails with what it waited for', async () => {
  await expect(within(new Promise(() => {}), { what: 'a reply', timeoutMs: 10 })).rejects.toThrow(
    'timed out after 0.01 s waiting for: a reply',
  );
});

test('an outcome in time is passed on', async () => {
  await expect(within(Promise.resolve(7), { what: 'a number' })).resolves.toBe(7);
  await expect(within(Promise.reject(new Error('refused')), { what: 'a number' })).rejects.toThrow('refused');
});
