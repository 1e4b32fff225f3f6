import { expect, it } from 'vitest';
import { decodeSpark, encodeSpark, maxSparkPoints, riseOf } from './spark.ts';

it('keeps the shape, and tells unknown from 0 and 0 from very little', () => {
  expect(decodeSpark(encodeSpark([0, null, 1, 21_000, 63_000]))).toEqual([0, null, 1 / 63, 1 / 3, 1]);
  expect(decodeSpark(encodeSpark([0, 0]))).toEqual([0, 0]);
});

it('merges points that there is no room for, and keeps a gap that covers them', () => {
  const values = Array.from({ length: 4 * maxSparkPoints }, (_, index) => (index < 6 ? null : 5));
  expect(decodeSpark(encodeSpark(values))).toEqual([null, ...new Array<number>(maxSparkPoints - 1).fill(1)]);
});

it('measures the rise between the known ends', () => {
  expect([[null, 0, 9, null], [9, 0], [4, 4], [null]].map((values) => riseOf(encodeSpark(values)))).toEqual([
    1,
    -1,
    0,
    null,
  ]);
});
