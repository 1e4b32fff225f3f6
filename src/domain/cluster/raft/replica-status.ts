import { compare, type Count } from '../../base/count';
import type { DurationMs, LocalMs } from '../../base/time';
import type { PeerFacts } from '../../replies/raft';

/** Lamp 1: did the leader hear from this copy within 2.5 s (fresh), 10 s (late), or longer ago (lost)? */
export type ContactStatus =
  | { readonly kind: 'self' }
  | { readonly kind: 'fresh' | 'late' | 'lost'; readonly age: DurationMs }
  | { readonly kind: 'unknown' };

/** Lamp 2: Raft log entries behind, by the leader's row. Entries, never messages. */
export type LogStatus =
  | { readonly kind: 'leader' }
  | { readonly kind: 'even' }
  /** Until it is `lasting` the entries are on their way: a poll lands in a burst of writes now and then. */
  | { readonly kind: 'behind'; readonly entries: Count; readonly lasting: boolean }
  | { readonly kind: 'unknown'; readonly lastEntries: Count | null };

/** Heartbeats come every 1 s: two missed are normal on a busy host. */
const contactFresh: DurationMs = 2_500;
/** The server's own limit for a lost peer (`current` goes false). */
const contactLate: DurationMs = 10_000;

/** Replies of one round are less apart than that (ms). */
export const maxReplySpread: DurationMs = 1_000;

/** Lamp 1, from the leader's row of a follower. */
export function contactStatus(row: PeerFacts | null): ContactStatus {
  if (!row || row.active === null || row.active < 0) return { kind: 'unknown' };
  const age = row.active;
  if (age < contactFresh) return { kind: 'fresh', age };
  return age < contactLate ? { kind: 'late', age } : { kind: 'lost', age };
}

/**
 * Lamp 2, from the leader's row of a follower. An idle stream shows `lag: 0` for a dead peer: a copy that is silent, or
 * that the leader does not hear, is never even.
 */
export function logStatus(row: PeerFacts | null, answering: boolean): LogStatus {
  if (!row) return { kind: 'unknown', lastEntries: null };
  const behind = compare(row.lag, 0) > 0;
  const contact = contactStatus(row).kind;
  if (!answering || contact === 'lost' || contact === 'unknown')
    return { kind: 'unknown', lastEntries: behind ? row.lag : null };
  return behind ? { kind: 'behind', entries: row.lag, lasting: false } : { kind: 'even' };
}

/** What came of a leader's word that was received then. */
interface TimedLogStatus {
  readonly log: LogStatus;
  readonly asOf: LocalMs | null;
}

/** The same where nothing but the log tells what a follower lacks: `lasting` from the second poll in a row on. */
export function lastingLogStatus({ log, asOf }: TimedLogStatus, before: TimedLogStatus | undefined): LogStatus {
  if (log.kind !== 'behind' || before?.log.kind !== 'behind') return log;
  return { ...log, lasting: before.log.lasting || before.asOf !== asOf };
}
