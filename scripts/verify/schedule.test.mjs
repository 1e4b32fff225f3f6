import { expect, onTestFinished, test, vi } from 'vitest';
import { expectedSeconds, inOrder, placesFor, runSideBySide } from './schedule.mjs';

/** @param {string} name @param {import('./schedule.mjs').Load} load @param {number} seconds */
const job = (name, load, seconds) => ({ name, load, seconds });

const jobs = [
  job('short', 'waiting', 2),
  job('suite', 'busy', 4),
  job('soak', 'waiting', 10),
  job('timing', 'alone', 1),
  job('other suite', 'busy', 5),
  job('medium', 'waiting', 6),
];
const places = { busy: 1, waiting: 2 };

/** @param {typeof jobs} queue @param {() => Promise<boolean>} hasRoom @returns the second at which each starts */
async function startsOf(queue, hasRoom) {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  /** @type {Record<string, number>} */
  const startedAt = {};
  const run = (/** @type {typeof jobs[number]} */ { name, seconds }) => {
    startedAt[name] = Date.now() / 1000;
    return new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  };
  await Promise.all([runSideBySide(queue, places, run, hasRoom), vi.runAllTimersAsync()]);
  return startedAt;
}

test('a part that measures time runs alone, and the others fill the places of their kind', async () => {
  const startedAt = await startsOf(inOrder(jobs, false), () => Promise.resolve(true));
  expect(startedAt).toEqual({ timing: 0, soak: 1, medium: 1, 'other suite': 1, suite: 6, short: 7 });
  expect(Date.now() / 1000).toBe(11);
  expect(expectedSeconds(inOrder(jobs, false), places)).toBe(11);
});

test('a free place stays empty while the cores are busy, unless nothing runs', async () => {
  const queue = [job('a', 'waiting', 10), job('b', 'waiting', 1)];
  const roomFrom = (/** @type {number} */ second) => () =>
    new Promise((resolve) => setTimeout(() => resolve(Date.now() >= second * 1000), 1000));
  expect(await startsOf(queue, roomFrom(4))).toEqual({ a: 0, b: 4 });
  vi.useRealTimers();
  expect(await startsOf(queue, roomFrom(Infinity))).toEqual({ a: 0, b: 10 });
});

test('the next part starts as soon as all others have ended, without watching the cores any longer', async () => {
  const slowly = () => new Promise((resolve) => setTimeout(() => resolve(false), 15_000));
  expect(await startsOf([job('a', 'waiting', 1), job('b', 'waiting', 1)], slowly)).toEqual({ a: 0, b: 1 });
});

test('a part that measures time does not start beside another', () => {
  expect(expectedSeconds([job('soak', 'waiting', 10), job('timing', 'alone', 1)], places)).toBe(11);
  expect(expectedSeconds([job('a', 'alone', 1), job('b', 'alone', 2)], places)).toBe(3);
});

test('two suites of browser tests take turns, and only parts that wait run beside them', () => {
  const suites = [job('a', 'suite', 3), job('b', 'suite', 3)];
  const wide = { busy: 2, waiting: 3 };
  expect(expectedSeconds([...suites, job('c', 'waiting', 6)], wide)).toBe(6);
  expect(expectedSeconds([...suites, job('c', 'busy', 6), job('d', 'busy', 2)], wide)).toBe(12);
  expect(expectedSeconds(suites, wide)).toBe(6);
});

test('with a time limit, the most urgent parts keep their turn', () => {
  const names = inOrder(jobs, true).map(({ name }) => name);
  expect(names).toEqual(['timing', 'short', 'suite', 'soak', 'other suite', 'medium']);
});

test('a slow machine has fewer places, and a fast one no more than its cores', () => {
  expect([0.5, 1, 3].map((slowness) => placesFor(2, slowness).busy)).toEqual([2, 2, 1]);
  expect(placesFor(8, 2)).toEqual({ busy: 4, waiting: 5 });
});
