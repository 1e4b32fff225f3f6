import { describe, expect, it } from 'vitest';
import { aCluster, peerRow, type TestCluster } from '#testing/builders.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import type { ReplicaModel, StreamModel } from './cluster-model.ts';
import { consumerVote, isReplicated, metaVote, streamVote } from './votes.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');

function rowOf(cluster: TestCluster, name = 'A'): StreamModel {
  const row = streamIn(modelOf(cluster.poll(0), 100), name);
  if (!row) throw new Error(`no row of ${name}`);
  return row;
}

/** The row with one replica changed. */
function withReplica(row: StreamModel, server: string, change: Partial<ReplicaModel>): StreamModel {
  return {
    ...row,
    replicas: row.replicas.map((replica) => (replica.server === server ? { ...replica, ...change } : replica)),
  };
}

describe('the voters of a stream', () => {
  const row = rowOf(three.withStream('A', ['n1', 'n2', 'n3']));

  it('are all its replicas while every server responds', () => {
    expect(streamVote(row)).toEqual({ voters: ['n1', 'n2', 'n3'], have: 3, need: 2 });
  });

  it('exclude an unresponsive replica', () => {
    const unresponsive = rowOf(three.withStream('A', ['n1', 'n2', 'n3']).kill('n3'));
    expect(streamVote(unresponsive)).toEqual({ voters: ['n1', 'n2'], have: 2, need: 2 });
  });

  it('exclude a replica that is being added and has no vote yet', () => {
    const added = rowOf(
      three.withServers('n4').withStream('A', ['n1', 'n2', 'n3', 'n4'], {
        rows: { n4: peerRow('n4', { pending: true, current: false }) },
      }),
    );
    expect(streamVote(added)).toEqual({ voters: ['n1', 'n2', 'n3'], have: 3, need: 2 });
  });

  it('exclude a replica being added when there is no leader too', () => {
    const leaderless: StreamModel = {
      ...withReplica(row, 'n3', { role: 'pending' }),
      group: { ...row.group, leadership: { kind: 'unknown', last: null }, quorum: { have: 2, need: 2, of: 2 } },
    };
    expect(streamVote(leaderless)?.voters).toEqual(['n1', 'n2']);
  });

  it('exclude a leftover replica that the leader no longer lists', () => {
    const left = rowOf(three.withStream('A', ['n1', 'n2', 'n3']));
    expect(streamVote(withReplica(left, 'n3', { role: 'unknown' }))?.voters).toEqual(['n1', 'n2']);
  });

  it('include a peer not yet polled for its replicas, as the row does', () => {
    const unasked = withReplica(row, 'n3', { state: null, contact: { kind: 'unknown' } });
    expect(streamVote(unasked)).toEqual({ voters: ['n1', 'n2', 'n3'], have: 3, need: 2 });
  });

  it('are unknown when the row does not know which servers respond', () => {
    const quorum = { ...row.group.quorum, have: null };
    expect(streamVote({ ...row, group: { ...row.group, quorum } })).toBeNull();
  });

  it('are unknown while responding servers omit a stream they should have', () => {
    const quorum = { have: 1, need: 2, of: 3 };
    const unreported: StreamModel = { ...row, health: 'unknown', group: { ...row.group, quorum } };
    expect(streamVote(unreported)).toBeNull();
    expect(streamVote({ ...unreported, health: 'noQuorum' })).toMatchObject({ have: 1, need: 2 });
  });
});

describe('the voters of a consumer', () => {
  it("come from its own group, regardless of its stream's replicas", () => {
    const { group, replicas } = rowOf(three.withStream('A', ['n2']));
    expect(consumerVote({ group, replicas }, new Map())).toEqual({ voters: ['n2'], have: 1, need: 1 });
  });
});

describe('the voters of a meta group', () => {
  const voteOf = (cluster: TestCluster) => {
    const { metas, servers } = modelOf(cluster.poll(0), 100);
    const meta = metas.get(domainName(''));
    if (!meta) throw new Error('no meta group');
    return metaVote(meta, servers);
  };

  it('are the responding peers', () => {
    expect(voteOf(three)).toEqual({ voters: ['n1', 'n2', 'n3'], have: 3, need: 2 });
    expect(voteOf(three.kill('n3'))).toEqual({ voters: ['n1', 'n2'], have: 2, need: 2 });
  });

  it('exclude a peer without JetStream', () => {
    const peers = three.withMembers(['n1', 'n2', 'n3']);
    expect(voteOf(peers.changeServer('n3', { jetstream: false }))?.voters).toEqual(['n1', 'n2']);
  });

  it('exclude a server that is not a peer', () => {
    expect(voteOf(three.withMembers(['n1', 'n2']))?.voters).toEqual(['n1', 'n2']);
  });

  it('exclude a peer whose JetStream was disabled at runtime', () => {
    const { metas, servers } = modelOf(three.poll(0), 100);
    const meta = metas.get(domainName(''));
    const server = servers.get(serverName('n3'));
    if (!meta || !server) throw new Error('no such server');
    const off = new Map(servers).set(server.name, { ...server, isDisabled: true });
    expect(metaVote(meta, off)?.voters).toEqual(['n1', 'n2']);
  });
});

describe('a stream', () => {
  const single = rowOf(three.withStream('A', ['n1']));

  it('is replicated when it has several peers or is configured with several replicas', () => {
    expect(isReplicated(single)).toBe(false);
    expect(isReplicated(rowOf(three.withStream('A', ['n1', 'n2'])))).toBe(true);
    expect(isReplicated({ ...single, configuredReplicas: 3 })).toBe(true);
  });
});
