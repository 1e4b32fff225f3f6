import { describe, expect, it } from 'vitest';
import { pairsOf, valueAt } from '#testing/lag.ts';
import { fc, test } from '#testing/property.ts';
import { BlindPeriods, maxBlindPeriods, withBlindPeriods, type BlindPeriod } from './blind-periods.ts';
import { gap, lagSpans } from './downsample.ts';

describe('periods without data', () => {
  it('begin once and end once', () => {
    const blind = new BlindPeriods();
    blind.end(5);
    expect(blind.times).toEqual([]);
    blind.begin(10);
    blind.begin(12);
    expect(blind.times).toEqual([{ from: 10, to: null }]);
    blind.end(20);
    blind.end(25);
    expect(blind.times).toEqual([{ from: 10, to: 20 }]);
    blind.begin(30);
    blind.end(29);
    expect(blind.times).toEqual([
      { from: 10, to: 20 },
      { from: 30, to: 30 },
    ]);
  });

  it('change their version exactly when they change', () => {
    const blind = new BlindPeriods();
    blind.end(5);
    expect(blind.version).toBe(0);
    blind.begin(10);
    blind.begin(11);
    expect(blind.version).toBe(1);
  });

  it('are dropped after a day unless ongoing', () => {
    const blind = new BlindPeriods();
    blind.begin(10);
    blind.end(20);
    blind.begin(30);
    blind.forget(20 + lagSpans.kept);
    expect(blind.times).toEqual([{ from: 30, to: null }]);
    blind.forget(10 * lagSpans.kept);
    expect(blind.times).toEqual([{ from: 30, to: null }]);
  });

  it('merge the oldest rather than dropping them at the memory limit', () => {
    const blind = new BlindPeriods();
    for (let at = 0; at < 2 * maxBlindPeriods; at += 1) {
      blind.begin(10 * at);
      blind.end(10 * at + 5);
    }
    expect(blind.times).toHaveLength(maxBlindPeriods);
    expect(blind.times[0]).toEqual({ from: 0, to: 10 * maxBlindPeriods + 5 });
    expect(blind.times.at(-1)).toEqual({ from: 20 * maxBlindPeriods - 10, to: 20 * maxBlindPeriods - 5 });
  });
});

describe('a series with periods without data', () => {
  const read = (blind: readonly BlindPeriod[]) => pairsOf(withBlindPeriods([10, 20, 30], [0, 7, 0], blind));

  it('has a gap for each period, after which the previous value resumes', () => {
    expect(read([{ from: 22, to: 25 }])).toEqual([
      [10, 0],
      [20, 7],
      [22, gap],
      [25, 7],
      [30, 0],
    ]);
  });

  it('shows changes made during a period from its end', () => {
    expect(read([{ from: 15, to: 40 }])).toEqual([
      [10, 0],
      [15, gap],
      [40, 0],
    ]);
  });

  it('ends with a gap while a period is ongoing', () => {
    expect(read([{ from: 25, to: null }]).at(-1)).toEqual([25, gap]);
  });

  it('has no gap before its first point', () => {
    expect(read([{ from: 2, to: 5 }])[0]).toEqual([10, 0]);
    expect(pairsOf(withBlindPeriods([], [], [{ from: 2, to: 5 }]))).toEqual([]);
  });

  test.prop([
    fc.uniqueArray(fc.nat(200), { minLength: 1, maxLength: 30 }),
    fc.uniqueArray(fc.nat(200), { maxLength: 12 }),
    fc.iterator(fc.integer({ min: gap, max: 3 }), { minLength: Infinity }),
  ])('has no value within those periods and the recorded value outside them', (moments, edges, chance) => {
    const times = moments.toSorted((a, b) => a - b);
    const values = times.map(() => chance.next().value as number);
    const sorted = edges.toSorted((a, b) => a - b);
    const blind = sorted.flatMap((from, index) => (index % 2 === 0 ? [{ from, to: sorted[index + 1] ?? null }] : []));
    const read = withBlindPeriods(times, values, blind);
    for (let at = times[0] ?? 0; at <= 201; at += 1) {
      const isBlind = blind.some(({ from, to }) => at >= from && (to === null || at < to));
      expect(valueAt(read, at) ?? gap, String(at)).toBe(isBlind ? gap : valueAt({ times, values }, at));
    }
  });
});
