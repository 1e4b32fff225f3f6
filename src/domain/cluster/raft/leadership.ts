import type { ServerName } from '../../base/ids';
import type { DurationMs, LocalMs, ServerMs } from '../../base/time';
import type { Quorum } from './quorum';

/** A server whose own record names itself leader. Nobody else's word counts: survivors name a dead leader for seconds. */
export interface LeaderClaim {
  readonly server: ServerName;
  /** 2.12 and newer. */
  readonly since: ServerMs | null;
  /** When the record was received. */
  readonly at: LocalMs;
}

/** Who leads a Raft group, by self-claim of an answering server only. */
export type Leadership =
  | { readonly kind: 'led'; readonly by: ServerName; readonly since: ServerMs | null }
  /** Nobody who answers claims to lead; members enough for an election answer. `last`: the last claimant. */
  | { readonly kind: 'electing'; readonly last: ServerName | null; readonly since: LocalMs }
  /** Fewer members answer than are needed to elect one. */
  | { readonly kind: 'noQuorum'; readonly last: ServerName | null; readonly since: LocalMs }
  /** No member answered, one that answers has not been read, or our own connection is down. */
  | { readonly kind: 'unknown'; readonly last: ServerName | null };

/** The claim that holds: the later `leader_since`; where one of them does not say, the record received later. */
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
  /** Claim of an answering server. */
  readonly claim: LeaderClaim | null;
  /** Any member answers, and our own connection is live. */
  readonly known: boolean;
  readonly quorum: Quorum;
  /** Who led last by what the servers say. The last record of one that died as leader says so for ever, whoever has led since. */
  readonly reportedLeader: ServerName | null;
  /** When the last known leader was last known to lead, as far as that can be told. */
  readonly lostAt: (last: ServerName | null) => LocalMs;
  readonly previous: Leadership | undefined;
}

/**
 * Who leads. A leader without a quorum goes on calling itself one for 10 to 20 s after its followers died: it is
 * `noQuorum`, since nothing can be accepted.
 */
export function leadershipOf({ claim, known, quorum, reportedLeader, lostAt, previous }: LeadershipInput): Leadership {
  const last = claim?.server ?? lastOf(previous) ?? reportedLeader;
  if (!known || quorum.have === null) return { kind: 'unknown', last };
  const since = (kind: 'noQuorum' | 'electing') => (previous?.kind === kind ? previous.since : lostAt(last));
  if (quorum.have < quorum.need) return { kind: 'noQuorum', last, since: since('noQuorum') };
  if (claim) return { kind: 'led', by: claim.server, since: claim.since };
  return { kind: 'electing', last, since: since('electing') };
}

/** An election after a crash takes 4 to 9 s: one that takes longer (ms) is not transient any more. */
const longElection: DurationMs = 15_000;

/** Nobody leads, and that will not pass by itself. */
export function isStuck(leadership: Leadership, now: number): boolean {
  if (leadership.kind === 'electing') return now - leadership.since > longElection;
  return leadership.kind === 'noQuorum';
}

function lastOf(leadership: Leadership | undefined): ServerName | null {
  if (!leadership) return null;
  return leadership.kind === 'led' ? leadership.by : leadership.last;
}
