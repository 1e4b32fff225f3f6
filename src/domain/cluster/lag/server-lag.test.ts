import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { LagHistory } from './history.ts';
import { lagByServer, toStaleServerLag } from './server-lag.ts';

/** The lag of `n2`, which has one follower of each of these kinds. */
function lagOf(...followers: object[]) {
  const leader = { server: 'n1', store: { kind: 'leader' } };
  const streams = followers.map((own, key) => [key, { key, replicas: [leader, { server: 'n2', ...own }] }] as const);
  const model = { streams: new Map(streams) } as unknown as ClusterModel;
  return lagByServer(model, new LagHistory()).get(serverName('n2'))!;
}

const inSync = { store: { kind: 'complete' } };
const behind = (messages: number, kind = 'behind') => ({ store: { kind, messages } });

it('counts the replicas that lag, and keeps the worst', () => {
  expect(lagOf(inSync, behind(5), behind(70), behind(9, 'atMost'))).toMatchObject({
    ...{ replicas: 4, behind: 3, unknown: 0 },
    worst: { messages: 70, isBound: false },
  });
});

it('takes neither a replica that has not reported nor a damaged one as in sync', () => {
  const lag = lagOf(behind(0, 'atMost'), { store: { kind: 'unknown' } }, { ...inSync, isDamaged: true });
  expect(lag).toMatchObject({ behind: 0, unknown: 2, damaged: 1, worst: null });
});

it('knows no present lag once it is stale', () => {
  expect(toStaleServerLag(lagOf(inSync, behind(5)))).toMatchObject({ behind: 0, unknown: 2, worst: null });
});
