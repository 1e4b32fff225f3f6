import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import type { Marker, Points } from './chart.ts';
import { evenEdges, rowsOf, scaleOf, timeTicks, unknownPeriods } from './geometry.ts';
import { groupMarkers } from './marker-groups.ts';

const axis = { from: 0, to: 100, edges: evenEdges(20, 10, 4) };

const drawn = (...layers: Points[]) => rowsOf(axis, layers).map(({ at, values }) => [at, ...values]);

it('draws nothing where a value is unknown, and hatches exactly the rest', () => {
  const values = [4, null, 0, 2];
  expect(drawn(values).join(' ')).toBe('10, 20,4 30,4 35, 40,0 45,0 55,2 60,2 80, 100,');
  expect(unknownPeriods(axis, values)).toEqual([
    { from: 0, to: 20 },
    { from: 30, to: 40 },
    { from: 60, to: 100 },
  ]);
  expect(unknownPeriods(axis, [])).toEqual([{ from: 0, to: 100 }]);
});

it('neither interrupts nor bends a line where another one ends', () => {
  expect(drawn([2, 4, 6, 8], [1, 1, null, null]).slice(3, 6)).toEqual([
    [35, 4, 1],
    [40, 5, 1],
    [45, 6, null],
  ]);
});

it('never has a layer that ends in one row with the one that takes its place', () => {
  const rows = rowsOf(axis, [
    [100, 100, null, null],
    [null, null, 100, 100],
  ]);
  expect(Math.max(...rows.map(({ values: [one, other] }) => (one ?? 0) + (other ?? 0)))).toBe(100);
});

it('draws nothing beyond the axis', () => {
  const rows = rowsOf({ ...axis, from: 34, to: 44 }, [[1, 2, 3, 4]]);
  expect(rows.map(({ at, values }) => [at, ...values]).join(' ')).toBe('34,2 37,2 42,3 44,3');
});

describe('the scale', () => {
  it('has round values in the unit of its base', () => {
    expect(scaleOf(820, 1000, 3)).toEqual([0, 300, 600, 900]);
    expect(scaleOf(3 * 1024 ** 3, 1024, 2)).toEqual([0, 2 * 1024 ** 3, 4 * 1024 ** 3]);
    expect(scaleOf(1800, 1024, 2)).toEqual([0, 1024, 2048]);
    expect(scaleOf(1400, 1024, 4)).toEqual([0, 512, 1024, 1536]);
    expect(scaleOf(0, 1000, 5)).toEqual([0, 1, 2]);
  });

  test.prop([fc.double({ min: 0, max: 1e15, noNaN: true }), fc.constantFrom(1000, 1024), fc.constantFrom(2, 3, 5)])(
    'has room for the peak, and at least three whole labels',
    (peak, base, room) => {
      const ticks = scaleOf(peak, base, room);
      expect(ticks.at(-1)).toBeGreaterThanOrEqual(peak);
      expect(ticks.length).toBeGreaterThanOrEqual(3);
      expect(ticks.length).toBeLessThanOrEqual(room + 1);
      expect(ticks.filter((tick) => !Number.isInteger(tick))).toEqual([]);
    },
  );
});

it('labels round times, with seconds only on a short axis', () => {
  const noon = new Date(2026, 5, 1, 12).getTime();
  const minutes = (length: number, room: number) => {
    const { times, hasSeconds } = timeTicks({ from: noon + 1, to: noon + length * 60_000 }, room);
    return [times.map((time) => (time - noon) / 60_000), hasSeconds];
  };
  expect(minutes(60, 4)).toEqual([[15, 30, 45, 60], false]);
  expect(minutes(1, 3)).toEqual([[0.5, 1], true]);
});

describe('markers', () => {
  const marker = (label: string, at: number, rank: number, tone: Marker['tone'] = null): Marker => ({
    id: label,
    at,
    label,
    icon: null,
    href: '',
    tone,
    rank,
  });

  it('that are close become one, named after the most important and as bad as the worst', () => {
    const markers = [
      marker('election', 51, 5),
      marker('outage', 50.5, 1, 'crit'),
      marker('n3', 50, 0, 'warn'),
      marker('old', -1, 0),
    ];
    const groups = groupMarkers(markers, axis, 1000);
    expect(groups.map(({ lead, all }) => [lead.label, lead.tone, all.length])).toEqual([['n3', 'crit', 3]]);
  });

  it('get a label on the side that has room, or none', () => {
    const markers = [marker('at the very end', 99, 0), marker('squeezed in between', 5, 1), marker('important', 10, 0)];
    expect(groupMarkers(markers, axis, 1000).map(({ side }) => side)).toEqual([null, 'right', 'left']);
  });
});
