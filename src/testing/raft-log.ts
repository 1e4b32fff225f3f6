import type { Count } from '#domain/base/count.ts';
import { accountId, serverName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { RaftNode, RaftPeer } from '#domain/replies/raftz.ts';
import { at, peerOf, type TestCluster } from './builders.ts';

/** A healthy follower's report on a stream's Raft group. */
export function raftNode(name: string, stream: string, change: Partial<RaftNode> = {}): RaftNode {
  return {
    account: accountId('APP'),
    group: `S-R3F-${stream}`,
    id: peerOf(name),
    state: 'follower',
    size: 3,
    quorumNeeded: 2,
    observer: false,
    paused: false,
    catchingUp: false,
    overrun: false,
    leader: null,
    leaderSince: null,
    term: 7,
    firstIndex: 11,
    committed: 60,
    applied: 60,
    lastIndex: 60,
    walError: false,
    applyQueue: 0,
    proposalQueue: 0,
    entryQueue: 0,
    responseQueue: 0,
    peers: [],
    ...change,
  };
}

/** The leader's view of a follower, with the last entry that it confirmed. */
export function raftPeer(name: string, lastReplicated: Count | null): RaftPeer {
  return { peer: peerOf(name), name: serverName(name), known: true, lastReplicated, lastSeen: 300 };
}

/** A RAFTZ response for one group. */
export function raftzObservation(cluster: TestCluster, name: string, ms: number, node: RaftNode): Observation {
  return { kind: 'raft', at: at(ms), reply: { server: cluster.info(name, ms), groups: [node] } };
}
