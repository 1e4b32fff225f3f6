import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { anyLargeCluster } from '#testing/failure-impact.ts';
import { modelFixture } from '#testing/model-fixtures.ts';
import { placed, serversWith } from '#testing/placement.ts';
import { test } from '#testing/property.ts';
import { modelOf } from '#testing/replay.ts';
import { holdersOf, placementColumns } from './columns.ts';
import { columnTotals, holdingsOf, measured, skewed, skewOf } from './totals.ts';

const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');
const totalsOf = (...args: Parameters<typeof placed>) => {
  const { rows, columns } = placed(...args);
  return columnTotals(holdingsOf(rows), columns);
};

describe('column totals', () => {
  it('count replicas, leaders and the bytes of each replica', () => {
    const cluster = five.withStream('A', ['n1', 'n2', 'n3']).withStream('B', ['n2']).withStream('C', ['n2', 'n1']);
    const totals = totalsOf(modelOf(cluster.poll(0), 100));
    expect(totals.map(({ copies: replicas }) => replicas)).toEqual([2, 3, 1, 0, 0]);
    expect(totals.map(({ leaders }) => leaders)).toEqual([1, 2, 0, 0, 0]);
    expect(totals.map(({ bytes }) => bytes)).toEqual([2_048, 3_072, 1_024, 0, 0]);
  });

  it('for an unresponsive server are its last known replicas and no leaders', () => {
    const totals = totalsOf(modelFixture('oneSilent'));
    const n3 = totals.find(({ column }) => column.name === 'n3');
    expect(n3).toMatchObject({ responding: false, leaders: null });
    expect(n3?.copies).toBeGreaterThan(0);
    expect(skewOf(totals, 'copies')[2]).toBe(null);
  });

  it('are unknown for a server that has not reported its streams', () => {
    const cluster = five.withStream('A', ['n1', 'n2', 'n3']);
    const model = modelOf([...cluster.liveness(0), ...cluster.statsz(1)], 50);
    expect(totalsOf(model).map(({ copies: replicas, leaders }) => [replicas, leaders])).toEqual(
      Array(5).fill([null, null]),
    );
    expect(totalsOf(model).map((totals) => measured(totals, 'copies'))).toEqual(Array(5).fill(null));
  });

  test.prop([anyLargeCluster])('add up to the replicas and leaders of all rows', (cluster) => {
    const { rows, columns } = placed(modelOf(cluster.poll(0), 500));
    const totals = columnTotals(holdingsOf(rows), columns);
    const sum = (of: (one: (typeof totals)[number]) => number | null) =>
      totals.reduce((all, one) => all + (of(one) ?? 0), 0);
    expect(sum(({ copies: replicas }) => replicas)).toBe(rows.reduce((all, { cells }) => all + cells.length, 0));
    expect(sum(({ leaders }) => leaders)).toBe(rows.filter(({ leader }) => leader !== null).length);
  });
});

describe('skew', () => {
  const spread = (counts: readonly number[]) => {
    const cluster = counts.reduce(
      (all, count, index) =>
        Array.from({ length: count }).reduce<typeof all>(
          (built, _, at) => built.withStream(`S${String(index)}-${String(at)}`, [`n${String(index + 1)}`]),
          all,
        ),
      five,
    );
    return totalsOf(modelOf(cluster.poll(0), 100));
  };

  it('ignores differences explained by chance', () => {
    expect(skewOf(spread([9, 8, 7, 10, 8]), 'leaders').map((skew) => skew?.kind)).toEqual(Array(5).fill('even'));
    expect(skewed(spread([1, 0, 1, 0, 2]), 'leaders')).toEqual([]);
  });

  it('is a deviation of a quarter from the fair share among responding servers', () => {
    const totals = spread([20, 4, 10, 10, 6]);
    expect(skewOf(totals, 'leaders')[0]).toEqual({ fair: 10, kind: 'over' });
    expect(skewed(totals, 'leaders').map(({ column }) => column.name)).toEqual(['n1', 'n2']);
  });

  it('is computed per cluster, since streams do not move between clusters', () => {
    const cluster = five.withStream('A', ['n1', 'n2', 'n3']);
    const model = modelOf(cluster.poll(0), 100);
    const servers = serversWith(model, { n4: { cluster: 'C2' }, n5: { jetstream: false } });
    const { rows } = placed(model);
    const skews = skewOf(columnTotals(holdingsOf(rows), placementColumns(servers, holdersOf(rows), 'name')), 'copies');
    expect(skews.map((skew) => skew?.fair ?? null)).toEqual([1, 1, 1, null, null]);
  });
});
