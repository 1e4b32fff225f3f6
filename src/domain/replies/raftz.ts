import type { Count } from '#domain/base/count.ts';
import type { AccountId, PeerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { ServerInfo } from './server.ts';

/**
 * RAFTZ (2.10.26+): the Raft groups in which a server is a peer. A request without an account returns only the meta
 * group.
 */
export interface RaftzReply {
  readonly server: ServerInfo;
  readonly groups: readonly RaftNode[];
}

/** One peer's view of a Raft group. */
export interface RaftNode {
  readonly account: AccountId;
  /** `_meta_`, or `S-R3F-…` for a stream, `C-R3F-…` for a consumer. */
  readonly group: string;
  readonly id: PeerId;
  /** `null`: a state that Conclave does not know. */
  readonly state: 'leader' | 'follower' | 'candidate' | 'closed' | null;
  readonly size: number;
  readonly quorumNeeded: number;
  readonly observer: boolean;
  readonly paused: boolean;
  readonly catchingUp: boolean;
  readonly overrun: boolean;
  readonly leader: PeerId | null;
  /** 2.12+, reported only by the leader. */
  readonly leaderSince: ServerMs | null;
  readonly term: Count;
  /** The first entry still in the log; earlier ones are in a snapshot. `null` if not reported. */
  readonly firstIndex: Count | null;
  readonly committed: Count;
  readonly applied: Count;
  readonly lastIndex: Count;
  readonly walError: boolean;
  /** Queue lengths: commits to apply, proposals to send, incoming entries, and follower responses. */
  readonly applyQueue: number;
  readonly proposalQueue: number;
  readonly entryQueue: number;
  readonly responseQueue: number;
  readonly peers: readonly RaftPeer[];
}

export interface RaftPeer {
  readonly peer: PeerId;
  readonly name: ServerName | null;
  /** False while a change to this peer is in progress. */
  readonly known: boolean;
  /** In log entries; known only to the leader. */
  readonly lastReplicated: Count | null;
  /** Time since it was last seen; followers know this only for the leader. */
  readonly lastSeen: DurationMs | null;
}
