import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import type { Marker } from './chart.ts';
import { areaPaths, scaleOf, stacked, timeTicks, unknownPeriods } from './geometry.ts';
import { groupMarkers } from './marker-groups.ts';

const axis = { from: 0, to: 100, first: 20, step: 10 };

it('draws nothing where a value is unknown, and hatches exactly the rest', () => {
  const values = [4, null, 0, 2];
  expect(areaPaths(axis, values, [], 4).line).toBe(
    'M200.0 0.0L250.0 0.0L300.0 0.0M400.0 1000.0L450.0 1000.0L550.0 500.0L600.0 500.0',
  );
  expect(unknownPeriods(axis, values)).toEqual([
    { from: 0, to: 20 },
    { from: 30, to: 40 },
    { from: 60, to: 100 },
  ]);
  expect(unknownPeriods(axis, [])).toEqual([{ from: 0, to: 100 }]);
});

it('stacks the first layer on top, and on what is known of the others', () => {
  expect(
    stacked([
      [1, 1, null],
      [5, null, 5],
    ]),
  ).toEqual([
    { lower: [5, 0, 5], upper: [6, 1, null] },
    { lower: [], upper: [5, null, 5] },
  ]);
});

describe('the scale', () => {
  it('has round values in the unit of its base', () => {
    expect(scaleOf(820, 1000, 2).ticks).toEqual([300, 600]);
    expect(scaleOf(3 * 1024 ** 3, 1024, 1).ticks).toEqual([2 * 1024 ** 3]);
    expect(scaleOf(0, 1000, 2).ticks).toEqual([1]);
  });

  test.prop([fc.double({ min: 0, max: 1e15, noNaN: true }), fc.constantFrom(1000, 1024), fc.constantFrom(1, 2)])(
    'has room for the peak, and at least one line',
    (peak, base, lines) => {
      const { top, ticks } = scaleOf(peak, base, lines);
      expect(top).toBeGreaterThan(peak);
      expect(ticks.length).toBeGreaterThan(0);
      expect(Math.max(...ticks)).toBeLessThanOrEqual(top);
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
