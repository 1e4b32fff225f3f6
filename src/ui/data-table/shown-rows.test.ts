import { expect, test } from 'vitest';
import { shownRows } from './shown-rows.ts';

test.each(['', '7'])('no step of sorting 20,000 rows compares more than a few hundred, with filter "%s"', (filter) => {
  const rows = Array.from({ length: 20_000 }, (_, at) => (at * 7919) % 20_000);
  let compared = 0;
  const order = (a: number, b: number) => {
    compared += 1;
    return a - b;
  };
  const steps = shownRows({ rows, columns: [], sort: null, order, filter, filterText: String });
  let largestStep = 0;
  for (let isDone = false; !isDone; compared = 0) {
    isDone = steps.next().done === true;
    largestStep = Math.max(largestStep, compared);
  }
  expect(largestStep).toBeLessThan(500);
});
