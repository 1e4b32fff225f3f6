import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { serverId } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { compareStamps, isNewer, newestTwo, stampOf, type Stamp } from './stamp.ts';

const stamp = (time: number, seq = 0, received = 0, id = 'run1'): Stamp => ({
  id: serverId(id),
  time: serverMs(time),
  seq,
  at: at(received),
});

describe('a stamp', () => {
  it("holds the server's clock and counter, and the arrival time", () => {
    const info = aCluster().withServers('n1').info('n1', 7);
    expect(stampOf(info, at(9))).toEqual({ id: 'n1-run1', time: info.time, seq: 7, at: at(9) });
  });

  it("is ordered by the server's counter, regardless of arrival", () => {
    expect(isNewer(stamp(2, 9, 100), stamp(1, 8, 900))).toBe(true);
    expect(isNewer(stamp(1, 8, 900), stamp(2, 9, 100))).toBe(false);
  });

  it("is newer after the server's clock has stepped back, while it runs or across a restart", () => {
    expect(isNewer(stamp(1_000, 9, 200), stamp(60_000, 8, 100))).toBe(true);
    expect(isNewer(stamp(1_000, 1, 6_000, 'run2'), stamp(60_000, 8, 100, 'run1'))).toBe(true);
  });

  it('is ordered by the counter within the same millisecond', () => {
    expect(isNewer(stamp(1, 2), stamp(1, 1))).toBe(true);
    expect(isNewer(stamp(1, 1), stamp(1, 1))).toBe(false);
  });

  it('is newer after a restart, although the counter was reset', () => {
    expect(isNewer(stamp(5_000, 1, 0, 'run2'), stamp(4_000, 900, 0, 'run1'))).toBe(true);
  });

  it('is newer than a missing stamp', () => {
    expect(isNewer(stamp(1), null)).toBe(true);
    expect(isNewer(stamp(1), undefined)).toBe(true);
  });
});

const stamps = fc.array(
  fc.tuple(fc.nat(5), fc.nat(3)).map(([time, seq]) => ({ stamp: stamp(time, seq) })),
  {
    maxLength: 12,
  },
);

describe('the newest two', () => {
  test.prop([stamps])('of any sequence are the two newest distinct stamps', (entries) => {
    const kept = entries.reduce<readonly (typeof entries)[number][]>(newestTwo, []);
    const distinct = new Map(entries.map((entry) => [`${entry.stamp.time} ${entry.stamp.seq}`, entry.stamp]));
    const sorted = [...distinct.values()].sort((a, b) => compareStamps(b, a)).slice(0, 2);
    expect(kept.map((entry) => [entry.stamp.time, entry.stamp.seq])).toEqual(
      sorted.map(({ time, seq }) => [time, seq]),
    );
  });

  it('stay the same list when the new entry is older or already known', () => {
    const known = newestTwo(newestTwo([], { stamp: stamp(5) }), { stamp: stamp(4) });
    expect(newestTwo(known, { stamp: stamp(3) })).toBe(known);
    expect(newestTwo(known, { stamp: stamp(4) })).toBe(known);
    expect(newestTwo(known, { stamp: stamp(5) })).toBe(known);
  });
});
