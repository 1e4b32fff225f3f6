import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { Quorum } from './quorum.ts';

/**
 * A server whose own record names it as leader. Other servers' reports do not count: they keep naming a dead leader for
 * seconds.
 */
export interface LeaderClaim {
  readonly server: ServerName;
  /** 2.12 and newer. */
  readonly since: ServerMs | null;
  /** When the record was received. */
  readonly at: LocalMs;
}

/** The leadership of a Raft group. Only a responding server's claim about itself counts. */
export type Leadership =
  | { readonly kind: 'led'; readonly by: ServerName; readonly since: ServerMs | null }
  /** No responding server claims leadership, but enough peers respond for an election. `last`: the last claimant. */
  | { readonly kind: 'electing'; readonly last: ServerName | null; readonly since: LocalMs }
  /** Too few peers respond to elect a leader. */
  | { readonly kind: 'noQuorum'; readonly last: ServerName | null; readonly since: LocalMs }
  /** No peer responded, a responding peer has not been polled yet, or Conclave's connection is down. */
  | { readonly kind: 'unknown'; readonly last: ServerName | null };

/** The winning claim: the later `leader_since` or, if one lacks it, the record received later. */
export function strongestClaim<T extends LeaderClaim>(claims: readonly T[]): T | null {
  const comparable = claims.every(({ since }) => since !== null);
  return claims.reduce<T | null>(
    (best, claim) => (best === null || isStronger(claim, best, comparable) ? claim : best),
    null,
  );
}

function isStronger(a: LeaderClaim, b: LeaderClaim, comparable: boolean): boolean {
  if (comparable && a.since !== b.since) return (a.since ?? 0) > (b.since ?? 0);
  if (a.at !== b.at) return a.at > b.at;
  return a.server < b.server;
}

export interface LeadershipInput {
  /** The claim of a responding server. */
  readonly claim: LeaderClaim | null;
  /** At least one peer responds, and Conclave's connection is live. */
  readonly known: boolean;
  readonly quorum: Quorum;
  /**
   * The last leader according to the reports. The last record of a server that died as leader claims so forever,
   * whoever has led since.
   */
  readonly reportedLeader: ServerName | null;
  /** Approximately when the last known leader was last seen leading. */
  readonly lostAt: (last: ServerName | null) => LocalMs;
  readonly previous: Leadership | undefined;
}

/**
 * Determines the leadership. A leader keeps its claim for 10 to 20 s after its followers die; that counts as
 * `noQuorum`, since it cannot accept writes.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L291
 */
export function leadershipOf({ claim, known, quorum, reportedLeader, lostAt, previous }: LeadershipInput): Leadership {
  const last = claim?.server ?? lastOf(previous) ?? reportedLeader;
  if (!known || quorum.have === null) return { kind: 'unknown', last };
  const since = (kind: 'noQuorum' | 'electing') => (previous?.kind === kind ? previous.since : lostAt(last));
  if (quorum.have < quorum.need) return { kind: 'noQuorum', last, since: since('noQuorum') };
  if (claim) return { kind: 'led', by: claim.server, since: claim.since };
  return { kind: 'electing', last, since: since('electing') };
}

/**
 * An election after a crash takes 4 to 9 s, so one that takes longer than this (ms) is not transient.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L286
 */
const longElection: DurationMs = 15_000;

/** Whether the group has no leader and will not recover by itself. */
export function isStuck(leadership: Leadership, now: number): boolean {
  if (leadership.kind === 'electing') return now - leadership.since > longElection;
  return leadership.kind === 'noQuorum';
}

function lastOf(leadership: Leadership | undefined): ServerName | null {
  if (!leadership) return null;
  return leadership.kind === 'led' ? leadership.by : leadership.last;
}
