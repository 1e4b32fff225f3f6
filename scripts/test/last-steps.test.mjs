// @ts-check
import { expect, test } from 'vitest';
import { lastSteps } from './last-steps.mjs';

/** @param {string} title @param {number} at @param {Partial<import('./last-steps.mjs').Step>} [rest] */
const step = (title, at, rest) => ({
  title,
  category: 'pw:api',
  startTime: new Date(at),
  duration: 100,
  steps: [],
  ...rest,
});

test('a test that timed out is located by its last steps, without the hooks that ran afterwards', () => {
  const clicks = [1, 2, 3].map((index) => step(`Click ${index}`, index * 1_000));
  const filling = step('streams are filled', 4_000, { duration: -1, location: { file: '/e2e/a.e2e.ts', line: 7 } });
  const steps = [
    step('Navigate', 0),
    step('a stream is created', 500, { duration: -1, steps: [...clicks, filling] }),
    step('After Hooks', 300_000, { category: 'hook', steps: [step('Close context', 300_000)] }),
  ];
  expect(lastSteps({ startTime: new Date(0), steps })).toEqual([
    'at 0.5 s, never ended: a stream is created',
    'at 1.0 s, took 0.1 s: Click 1',
    'at 2.0 s, took 0.1 s: Click 2',
    'at 3.0 s, took 0.1 s: Click 3',
    'at 4.0 s, never ended: streams are filled (a.e2e.ts:7)',
  ]);
});
