import { describe, expect, it } from 'vitest';
import { TrendTable } from './table.ts';
import type { TrendMetric } from './trend.ts';

const step = 10_000;
const aTable = () => new TrendTable(['rate', 'unavailable'], 6 * step);

function sample(table: TrendTable, now: number, values: Record<string, readonly number[]>, length = step) {
  table.begin(now, length);
  for (const [id, own] of Object.entries(values)) table.put(id, own);
}

function read(
  table: TrendTable,
  id: string,
  count: number,
  { metric = 'rate', each = step }: { metric?: TrendMetric; each?: number } = {},
) {
  const points = new Array<number | null>(count).fill(null);
  table.read(id, metric, 0, each, points);
  return points;
}

describe('a table of trends', () => {
  it('keeps the mean of a step, but the worst of a state', () => {
    const table = aTable();
    sample(table, 0, { a: [10, 3] });
    sample(table, 5000, { a: [20, 0] });
    expect(read(table, 'a', 1)).toEqual([15]);
    expect(read(table, 'a', 1, { metric: 'unavailable' })).toEqual([3]);
  });

  it('takes the mean of the known samples of a step, also if the first are unknown', () => {
    const table = aTable();
    for (const [index, rate] of [NaN, NaN, 90, NaN, 0, 0].entries()) sample(table, index * 1000, { a: [rate, 0] });
    sample(table, 6000, { b: [10, 0] });
    sample(table, 7000, { b: [20, 0] });
    expect([read(table, 'a', 1), read(table, 'b', 1)]).toEqual([[30], [15]]);
  });

  it('goes on with the mean of an earlier run’s last step', () => {
    const [earlier, table] = [aTable(), aTable()];
    for (const now of [0, 1000]) sample(earlier, now, { a: [30, 0] });
    sample(table, 2000, { a: [7, 0] });
    table.restore(earlier.saved, 2000);
    sample(table, 3000, { a: [0, 0] });
    expect(read(table, 'a', 1)).toEqual([20]);
  });

  it('leaves a gap for a missed step, an unknown value and the time before a subject existed', () => {
    const table = aTable();
    sample(table, 0, { a: [1, 0] });
    sample(table, 2 * step, { a: [NaN, 0], b: [0, 0] });
    sample(table, 3 * step, { a: [4, 0] });
    expect(read(table, 'a', 4)).toEqual([1, null, null, 4]);
    expect(read(table, 'b', 4)).toEqual([null, null, 0, null]);
  });

  it('does not hand a dropped subject’s values to the next one in its place', () => {
    const table = aTable();
    sample(table, 0, { a: [1, 0], b: [2, 0] });
    table.drop('a');
    sample(table, step, { c: [3, 0] });
    expect([read(table, 'a', 2), read(table, 'b', 2), read(table, 'c', 2)]).toEqual([
      [null, null],
      [2, null],
      [null, 3],
    ]);
  });

  it('forgets old frames and subjects, and gives their room back', () => {
    const table = aTable();
    sample(table, 0, Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`s${index}`, [1, 0]])));
    for (let count = 1; count < 20; count += 1) sample(table, count * step, { s0: [1, 0] });
    expect([...table.ids]).toEqual(['s0']);
    expect(table.saved.frames.map(({ values }) => values.length)).toEqual(new Array(8).fill(2));
  });

  it('reads frames of another step, without overlap where the step has changed', () => {
    const table = aTable();
    sample(table, 0, { a: [1, 0] });
    sample(table, step, { a: [5, 0] }, 3 * step);
    expect(read(table, 'a', 4)).toEqual([1, 5, 5, null]);
    expect(read(table, 'a', 1, { each: 3 * step })).toEqual([3]);
  });

  it('drops what lies in the future after the clock went back', () => {
    const table = aTable();
    for (const count of [0, 1, 2, 3]) sample(table, count * step, { a: [count, 0] });
    sample(table, step, { a: [9, 0] });
    expect(read(table, 'a', 4)).toEqual([0, 9, null, null]);
  });

  it('puts an earlier run before its own, whatever the order of the subjects', () => {
    const [earlier, table] = [aTable(), aTable()];
    sample(earlier, 0, { a: [1, 0], b: [2, 0] });
    sample(table, 2 * step, { c: [5, 0], b: [4, 0] });
    table.restore(earlier.saved, 2 * step);
    expect(['a', 'b', 'c'].map((id) => read(table, id, 3))).toEqual([
      [1, null, null],
      [2, null, 4],
      [null, null, 5],
    ]);
    expect(table.since).toBe(0);
  });
});
