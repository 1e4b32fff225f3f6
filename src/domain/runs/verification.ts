import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DatedComparison } from '#domain/cluster/verification/comparison.ts';

/** A run that verifies replicas, one stream after another. */
export interface VerificationTask {
  readonly kind: 'verification';
  readonly streams: readonly StreamKey[];
  /** The consent to make each replica the leader, where no consumer can read it. */
  readonly movesLeaders: boolean;
}

/** MiB a second. */
export const defaultReadRate = 10;

/** Why a stream's replicas could not be verified. */
export type VerificationError =
  | { readonly kind: 'oneReplica' | 'needsLeaders' | 'changed' | 'unsettled' | 'cancelled' }
  | { readonly kind: 'noAccess' | 'denied' | 'noResponse' | 'unreadable' }
  | { readonly kind: 'refused' | 'consumerRefused'; readonly description: string }
  /** With `othersEqual`, the other replicas were compared. */
  | { readonly kind: 'peerAway' | 'othersEqual' | 'unread'; readonly servers: readonly ServerName[] }
  | { readonly kind: 'notLeader'; readonly servers: readonly ServerName[]; readonly refusal: RefusalReason | null };

export type VerificationAttempt =
  | { readonly kind: 'waiting' }
  /** `reads`: the messages read so far, of all replicas together. */
  | { readonly kind: 'reading'; readonly reads: number }
  | { readonly kind: 'hindered'; readonly why: VerificationError };

export interface StreamVerification {
  readonly stream: StreamKey;
  /** The latest result. */
  readonly comparison: DatedComparison | null;
  /** A later attempt that has none. */
  readonly attempt: VerificationAttempt | null;
}

export function isUnderWay(attempt: VerificationAttempt | undefined): boolean {
  return attempt?.kind === 'waiting' || attempt?.kind === 'reading';
}

export function verdictOf({ attempt, comparison }: StreamVerification) {
  if (attempt !== null) return attempt.kind;
  if (comparison === null) return 'never';
  return comparison.faults.length === 0 ? 'equal' : 'different';
}
