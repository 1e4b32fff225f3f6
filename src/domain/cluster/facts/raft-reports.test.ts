import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { raftNode, raftzObservation } from '#testing/raft-log.ts';
import { fold } from '#testing/replay.ts';
import { accountId, serverName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { maxRaftReports, raftKey } from './raft-reports.ts';

const cluster = aCluster().withServers('n1', 'n2');
const word = (server: string, ms: number, stream: string, committed = ms): Observation =>
  raftzObservation(cluster, server, ms, raftNode(server, stream, { committed }));
const keyOf = (stream: string) => raftKey(accountId('APP'), `S-R3F-${stream}`);

describe('Raft group reports', () => {
  it('keep the newest for each server and group', () => {
    const { raft } = fold([word('n1', 100, 'A'), word('n1', 200, 'A'), word('n1', 150, 'B'), word('n2', 120, 'A')]);
    expect(raft.get(serverName('n1'))?.get(keyOf('A'))).toMatchObject({
      node: { committed: 200 },
      stamp: { at: at(200) },
    });
    expect(raft.get(serverName('n1'))?.get(keyOf('B'))).toMatchObject({ node: { committed: 150 } });
    expect(raft.get(serverName('n2'))?.get(keyOf('A'))).toMatchObject({ node: { committed: 120 } });
  });

  it('count as a sign of life', () => {
    expect(fold([word('n1', 100, 'A')]).servers.get(serverName('n1'))?.receivedAt).toBe(at(100));
  });

  it('distinguish groups in different accounts', () => {
    expect(raftKey(accountId('A'), 'g')).not.toBe(raftKey(accountId('B'), 'g'));
  });

  test.prop([
    fc.array(fc.record({ ms: fc.nat(50), stream: fc.nat(20) }), { maxLength: 60 }),
    fc.iterator(fc.nat(), { minLength: Infinity }),
  ])('do not depend on order or repetition, and are capped', (reported, chance) => {
    const words = reported.map(({ ms, stream }) => word('n1', ms, `S${String(stream)}`));
    const shuffled = words
      .concat(words.slice(0, 3))
      .map((observation) => ({ observation, rank: chance.next().value as number }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ observation }) => observation);
    const sorted = (of: readonly Observation[]) => [...(fold(of).raft.get(serverName('n1')) ?? [])].sort();
    expect(sorted(shuffled)).toEqual(sorted(words));
    expect(sorted(words).length).toBeLessThanOrEqual(maxRaftReports);
  });
});
