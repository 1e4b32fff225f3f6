import type { Count } from '#domain/base/count.ts';
import type { ClusterName, PeerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';

/**
 * One row of a `replicas` list: the responder's view of that peer. Only the leader's rows are meaningful.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L383
 */
export interface PeerFacts {
  /**
   * `null` when the server itself does not know the name ("Server name unknown at this time").
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L11028
   */
  readonly name: ServerName | null;
  readonly peer: PeerId;
  readonly current: boolean;
  readonly offline: boolean;
  /** Time since the responder last saw the peer; `null` for 0 (unknown) and for garbage values (> 1e16 ns). */
  readonly active: DurationMs | null;
  /** Raft log entries, not messages. The server omits it at 0. `null`: withheld from a tenant. */
  readonly lag: Count | null;
  /** 2.15: assigned, but not yet (or no longer) a peer of the Raft group. */
  readonly pending: boolean;
}

/**
 * The `cluster` field of a stream or consumer: one server's view of its group. `leader` is `null` if the responder
 * knows none.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L371
 */
export interface GroupFacts {
  readonly cluster: ClusterName | null;
  readonly leader: ServerName | null;
  /** The other peers; the responder omits itself while it knows a leader. */
  readonly replicas: readonly PeerFacts[];
  readonly raftGroup: string | null;
  /** 2.12+, in the leader's own record only. */
  readonly leaderSince: ServerMs | null;
  /** 2.15: a running reconfiguration. */
  readonly desired: DesiredFacts | null;
}

export interface DesiredFacts {
  readonly replicas: readonly ServerName[];
  readonly status: string | null;
  readonly description: string | null;
}

/** The meta group as one server sees it (JSZ, STATSZ, VARZ). */
export interface MetaFacts {
  readonly leader: ServerName | null;
  readonly peer: PeerId | null;
  readonly size: number;
  /** `null` if the responder lists none: up to 2.10, on followers, and on all servers while there is no leader. */
  readonly replicas: readonly PeerFacts[] | null;
  readonly pendingRequests: number | null;
  readonly quorumNeeded: number | null;
  readonly rescue: boolean;
  readonly snapshot: MetaSnapshot | null;
}

/** 2.14+. */
export interface MetaSnapshot {
  readonly pendingEntries: Count;
  readonly pendingBytes: Count;
  readonly lastTime: ServerMs | null;
  readonly lastDuration: DurationMs | null;
}
