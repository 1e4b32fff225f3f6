import { compare, type Count } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';

/** When the leader last saw this replica: within 2.5 s (`fresh`), within 10 s (`late`), or earlier (`lost`). */
export type ContactStatus =
  | { readonly kind: 'self' }
  | { readonly kind: 'fresh' | 'late' | 'lost'; readonly age: DurationMs }
  | { readonly kind: 'unknown' };

/** Raft log lag, from the leader's row. In entries, never messages. */
export type LogStatus =
  | { readonly kind: 'leader' }
  | { readonly kind: 'even' }
  /** Until the lag is `lasting`, the entries count as in flight: a poll sometimes lands in a burst of writes. */
  | { readonly kind: 'behind'; readonly entries: Count; readonly lasting: boolean }
  | { readonly kind: 'unknown'; readonly lastEntries: Count | null };

/**
 * Heartbeats come every 1 s; missing two is normal on a busy host.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L290
 */
const contactFresh: DurationMs = 2_500;
/**
 * The server's own threshold for a lost peer (`current` becomes false).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L11005
 */
const contactLate: DurationMs = 10_000;

/** Replies to one poll are less than this far apart (ms). */
export const maxReplySpread: DurationMs = 1_000;

/** A follower's contact status, from the leader's row. */
export function contactStatus(row: PeerFacts | null): ContactStatus {
  if (!row || row.active === null || row.active < 0) return { kind: 'unknown' };
  const age = row.active;
  if (age < contactFresh) return { kind: 'fresh', age };
  return age < contactLate ? { kind: 'late', age } : { kind: 'lost', age };
}

/**
 * A follower's Raft log status, from the leader's row. An idle stream shows `lag: 0` for a dead peer, so a replica that
 * is not responding, or not seen by the leader, never counts as in sync.
 *
 * A new leader counts its whole log as the lag of a peer that has acknowledged nothing to it. So the figure is kept only
 * if the leader has seen the peer, and for a peer that is gone only if its last report `namedThisLeader`.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/raft.go#L2692
 */
export function logStatus(row: PeerFacts | null, responding: boolean, namedThisLeader: boolean): LogStatus {
  const contact = contactStatus(row).kind;
  const isMeasured = contact !== 'unknown' && (responding || namedThisLeader);
  if (row?.lag == null || !isMeasured) return { kind: 'unknown', lastEntries: null };
  const behind = compare(row.lag, 0) > 0;
  if (!responding || contact === 'lost') return { kind: 'unknown', lastEntries: behind ? row.lag : null };
  return behind ? { kind: 'behind', entries: row.lag, lasting: false } : plainStatus.even;
}

/** A log status, and when the leader's report was received. */
interface TimedLogStatus {
  readonly log: LogStatus;
  readonly asOf: LocalMs | null;
}

/** For groups where only the log shows lag: marks it `lasting` from the second consecutive poll on. */
export function lastingLogStatus({ log, asOf }: TimedLogStatus, before: TimedLogStatus | undefined): LogStatus {
  if (log.kind !== 'behind' || before?.log.kind !== 'behind') return log;
  return { ...log, lasting: before.log.lasting || before.asOf !== asOf };
}

/** Shared by all replicas, of which there are tens of thousands. */
export const plainStatus = {
  self: { kind: 'self' },
  leader: { kind: 'leader' },
  complete: { kind: 'complete' },
  even: { kind: 'even' },
  unknown: { kind: 'unknown' },
} as const;
