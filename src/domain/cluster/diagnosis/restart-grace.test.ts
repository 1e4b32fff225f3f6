import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import { countingReports, restartedServers } from './restart-grace.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');

describe('a restarted server', () => {
  it.each([
    [290_000, {}, ['n3']],
    [310_000, {}, []],
    [70_000, { 'restart-grace': 60_000 }, []],
  ])('%d ms after its start, with the thresholds %o', (ms, thresholds, expected) => {
    const model = modelOf(three.restart('n3', 0).poll(ms), ms + 100);
    expect([...restartedServers({ model, thresholds })]).toEqual(expected);
  });

  it.each([
    ['n1 n2 n3', 3, 'n3', 'n1 n2'],
    ['n1 n2 n3', 3, 'n2 n3', 'n1 n2 n3'],
    ['n2 n3', 3, 'n3', 'n2 n3'],
    ['n1 n2 n3 n4 n5', 5, 'n2 n3', 'n1 n4 n5'],
  ])('among %s of %d, with %s restarted, leaves %s', (names, size, restarted, expected) => {
    const reports = names.split(' ').map((name) => ({ server: serverName(name) }));
    const counting = countingReports(reports, size, new Set(restarted.split(' ').map(serverName)));
    expect(counting.map(({ server }) => server).join(' ')).toBe(expected);
  });
});
