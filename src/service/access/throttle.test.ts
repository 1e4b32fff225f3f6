import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { err, ok } from '#lib/result.ts';
import { Throttle } from './throttle.ts';

const right = () => Promise.resolve(true);
const wrong = () => Promise.resolve(false);

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

it('pauses one name for one client after five failures, longer each time and for a minute at most', async () => {
  const throttle = new Throttle();
  for (let n = 0; n < 4; n++) await throttle.attempt('a', 'alice', wrong);
  for (const pause of [5000, 10_000, 20_000, 40_000, 60_000, 60_000]) {
    expect(await throttle.attempt('a', 'alice', wrong)).toEqual(ok(false));
    expect(await throttle.attempt('a', 'alice', right)).toEqual(err(pause));
    expect(await throttle.attempt('b', 'alice', right)).toEqual(ok(true));
    expect(await throttle.attempt('a', 'bob', right)).toEqual(ok(true));
    vi.advanceTimersByTime(pause);
  }
  expect(await throttle.attempt('a', 'alice', right)).toEqual(ok(true));
  await throttle.attempt('a', 'alice', wrong);
  expect(await throttle.attempt('a', 'alice', right)).toEqual(ok(true));
});

it('in a flood, checks one at a time, turns the rest away, and takes another client next', async () => {
  const throttle = new Throttle();
  const order: string[] = [];
  const attempt = (client: string, name: string) =>
    throttle.attempt(client, name, () => Promise.resolve(order.push(client) < 0));
  const flood = Array.from({ length: 1000 }, (_, n) => attempt('flood', String(n)));
  const other = attempt('other', 'alice');
  expect(order).toEqual(['flood']);
  await Promise.all([...flood, other]);
  expect([order[1], order.length]).toEqual(['other', 33]);
});

it('continues after a check that throws', async () => {
  const throttle = new Throttle();
  await expect(throttle.attempt('a', 'alice', () => Promise.reject(new Error('no memory')))).rejects.toThrow('memory');
  expect(await throttle.attempt('a', 'alice', right)).toEqual(ok(true));
});
