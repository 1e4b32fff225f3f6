import { describe, expect, test } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { TestTopology } from '#testing/topology.ts';
import { cellSize, cellsOf, nameStep, rampOf } from './matrix-layout.ts';

const names = ['n1', 'n2', 'n3'].map(serverName);
const three = new TestTopology().mesh('C1', names);

describe('matrix cells', () => {
  test('exist for each end of each link, filling all but the diagonal', () => {
    const cells = cellsOf(names, three.model().links);
    expect(cells.map(({ row, column }) => `${String(row)} ${String(column)}`).sort()).toEqual([
      '0 1',
      '0 2',
      '1 0',
      '1 2',
      '2 0',
      '2 1',
    ]);
    expect(cells.every(({ word }) => word === 'listed')).toBe(true);
  });

  test("show what the row's server reports, so that the two cells of a one-way link differ", () => {
    const cells = cellsOf(names, three.link('n1', 'n3', { seenBy: 'from' }).model().links);
    const wordAt = (row: number, column: number) =>
      cells.find((cell) => cell.row === row && cell.column === column)?.word;
    expect([wordAt(0, 2), wordAt(2, 0)]).toEqual(['listed', 'absent']);
  });

  test('omit links to servers outside the matrix', () => {
    const hung = three.join('leaf', 'edge', 'n1', { seenBy: 'to', accounts: ['APP'] });
    expect(cellsOf(names, hung.model().links)).toHaveLength(6);
  });
});

describe('the cell size', () => {
  test.each([3, 12, 24, 60, 100])('fits %i servers into 800 px and stays large enough to click', (count) => {
    const size = cellSize(count, 800);
    expect(count * size).toBeLessThanOrEqual(800);
    expect(size).toBeGreaterThanOrEqual(7);
  });

  test('is capped for a few servers, and on a phone the matrix scrolls instead of shrinking', () => {
    expect(cellSize(3, 800)).toBe(40);
    expect(cellSize(60, 300)).toBe(7);
  });

  test.each([3, 12, 24, 60, 100])('keeps the names of %i servers at least 12 px apart', (count) => {
    const size = cellSize(count, 800);
    expect(nameStep(size) * size).toBeGreaterThanOrEqual(12);
  });
});

describe('the colour scale for round-trip times', () => {
  const withRtts = (...rtts: readonly number[]) =>
    rampOf(
      rtts
        .reduce(
          (next, rtt, index) => next.link('n1', names[index + 1] ?? '', { rtt }),
          three.link('n2', 'n3', { rtt: rtts[0] ?? 0 }),
        )
        .model().links,
    );

  test('ignores small differences', () => {
    const step = withRtts(0.2, 0.9);
    expect([step(0.2), step(0.9)]).toEqual([1, 1]);
  });

  test('spreads large differences by order of magnitude', () => {
    const step = withRtts(0.3, 300);
    expect([0.3, 3, 30, 300].map(step)).toEqual([1, 2, 4, 5]);
  });

  test('puts unmeasured values at the low end, and works without links', () => {
    expect(withRtts(0.3, 300)(null)).toBe(1);
    expect(rampOf([])(5)).toBe(1);
  });
});
