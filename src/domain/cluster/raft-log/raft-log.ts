import type { Count } from '#domain/base/count.ts';
import type { PeerId, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { RaftNode } from '#domain/replies/raftz.ts';
import type { HealthMark, Presence, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { CatchUp } from '#domain/cluster/raft/store-status.ts';

/** The Raft log of one stream's group: each replica's position in the log and in the stream. */
export interface RaftLog {
  readonly stream: StreamKey;
  readonly group: string | null;
  readonly source: RaftLogSource;
  /** As reported by the leader. */
  readonly term: Count | null;
  /** Committed entries, as reported by the leader. */
  readonly committed: Count | null;
  /** Messages per second that the leader stored between its last two replies. */
  readonly rate: number | null;
  /** The leader first, then by name. */
  readonly lanes: readonly RaftLogLane[];
}

/** The source of the log positions. Without RAFTZ, only the lag reported by the leader is available. */
export type RaftLogSource =
  | { readonly kind: 'raftz' }
  | {
      readonly kind: 'jsz';
      /**
       * `tooOld`: a server is older than 2.10.26. `noGroup`: the stream is R1. `waiting`: just requested.
       * `notAnswered`: RAFTZ returned nothing for this group, for example because the user lacks permission.
       */
      readonly why: 'tooOld' | 'noGroup' | 'waiting' | 'notAnswered';
    };

/** One replica. */
export interface RaftLogLane {
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
  readonly role: ReplicaModel['role'];
  readonly presence: Presence;
  readonly mark: HealthMark;
  /** It has reached the leader's position, and yet lacks messages. */
  readonly lacksMessages?: true;
  /** From the replica's own RAFTZ; the last known value if it is not responding. */
  readonly raft: RaftPosition | null;
  readonly entries: EntriesBehind;
  readonly messages: MessagesBehind;
  /** The store's own first and last sequence; the last known values if it is not responding. */
  readonly state: StreamState | null;
  readonly catchUp: CatchUp | null;
  /** For a replica with an exact lag; `null` if not known yet. */
  readonly trend: LagTrend | null;
  /** When the replica last reported its store position. */
  readonly asOf: LocalMs | null;
}

/** Whether a lagging replica is catching up. `still`: it stores nothing at all. */
export type LagTrend = 'gaining' | 'losing' | 'still';

/** Indexes count log entries, not messages. */
export interface RaftPosition {
  /** The oldest entry still in the log; earlier ones are in a snapshot. */
  readonly first: Count | null;
  readonly applied: Count;
  readonly committed: Count;
  readonly last: Count;
  readonly term: Count;
  readonly state: RaftNode['state'];
  readonly queues: RaftQueues;
  readonly catchingUp: boolean;
  readonly paused: boolean;
  readonly observer: boolean;
  readonly overrun: boolean;
  readonly walError: boolean;
  readonly asOf: LocalMs;
}

/** Queue lengths: commits to apply, proposals to send, incoming entries, and follower responses. */
interface RaftQueues {
  readonly apply: number;
  readonly proposals: number;
  readonly entries: number;
  readonly responses: number;
}

/** Why a replica's lag is unknown. `otherLeadership`: its last report is from another leader's term. */
type BehindUnknown = 'noLeader' | 'noWord' | 'otherLeadership';

/** Lag behind the leader's committed index, in Raft log entries, never messages. */
export type EntriesBehind =
  | { readonly kind: 'leader' }
  | { readonly kind: 'exact'; readonly entries: Count }
  /** Not responding: its last replicated index against the leader's current one. */
  | { readonly kind: 'atMost'; readonly entries: Count; readonly asOf: LocalMs }
  | { readonly kind: 'unknown'; readonly why: BehindUnknown };

/** Lag behind the leader's store, in messages, never entries. */
export type MessagesBehind =
  | { readonly kind: 'leader' }
  /**
   * `within`: the uncertainty due to the time between the two replies, at the current rate. A lag of 0 is only that
   * precise.
   */
  | { readonly kind: 'exact'; readonly messages: Count; readonly within: number }
  /**
   * Not responding, or late in reporting its store: its last known position against the leader's current one. Never 0.
   */
  | { readonly kind: 'atMost'; readonly messages: Count; readonly asOf: LocalMs }
  /** Like `atMost`, but the leader has stored nothing since the replica's last report. */
  | { readonly kind: 'unwritten'; readonly asOf: LocalMs }
  | { readonly kind: 'unknown'; readonly why: BehindUnknown };
