import { expect, it } from 'vitest';
import { aCluster, at, live } from '#testing/builders.ts';
import { raftNode, raftPeer, raftzObservation } from '#testing/raft-log.ts';
import { fold } from '#testing/replay.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { assembleRaftLog } from './assemble.ts';
import { toStaleRaftLog } from './stale-raft-log.ts';

it('a log that is no longer updated keeps its positions but has unknown lag', () => {
  const cluster = aCluster()
    .withServers('n1', 'n2', 'n3')
    .withStream('S', ['n1', 'n2', 'n3'], { positions: { n2: 40 }, rows: { n2: { lag: 30, current: false } } });
  const leader = raftNode('n1', 'S', { state: 'leader', peers: [raftPeer('n2', 30), raftPeer('n3', 60)] });
  const words = [
    raftzObservation(cluster, 'n1', 100, leader),
    raftzObservation(cluster, 'n2', 100, raftNode('n2', 'S')),
  ];
  const facts = fold([live(), ...cluster.poll(0), ...words]);
  const key = streamKey(domainName(''), accountId('APP'), streamName('S'));
  const log = assembleRaftLog(facts, assemble(facts, emptyInventory(), null, at(200)), key)!;
  expect(log.lanes[1]).toMatchObject({ server: 'n2', entries: { entries: 30 }, messages: { messages: 60 } });

  const unseen = toStaleRaftLog(log);
  expect(unseen).toMatchObject({ stream: key, group: log.group, term: null, committed: null, rate: null });
  for (const [index, lane] of unseen.lanes.entries()) {
    const known = log.lanes[index]!;
    expect([lane.server, lane.raft, lane.state, lane.asOf]).toEqual([
      known.server,
      known.raft,
      known.state,
      known.asOf,
    ]);
    expect(lane).toMatchObject({
      role: 'unknown',
      presence: { kind: 'unknown' },
      mark: 'unknown',
      entries: { kind: 'unknown' },
      messages: { kind: 'unknown' },
      catchUp: null,
      trend: null,
    });
  }
});
