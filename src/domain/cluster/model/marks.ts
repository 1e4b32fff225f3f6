import type { LocalMs } from '#domain/base/time.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import { contactStatus, type ContactStatus, type LogStatus } from '#domain/cluster/raft/replica-status.ts';
import { isEmptyReplica } from '#domain/cluster/raft/store-status.ts';
import type { HealthMark, Presence, ReplicaModel } from './cluster-model.ts';

/**
 * A follower's mark, from the leader's row. One that is not responding or not seen is `unknown`: not proven bad, but
 * never good.
 */
export function followerMark(presence: Presence, contact: ContactStatus, row: PeerFacts | null): HealthMark {
  if (presence.kind !== 'answering') return 'unknown';
  if (contact.kind === 'lost') return 'warn';
  if (contact.kind === 'unknown') return 'unknown';
  if (contact.kind === 'late' || row?.pending === true) return 'busy';
  return 'ok';
}

/** Like {@link followerMark}, for groups where only the Raft log shows lag: the meta group and consumers. */
export function logFollowerMark(
  presence: Presence,
  contact: ContactStatus,
  log: LogStatus,
  row: PeerFacts | null,
): HealthMark {
  const mark = followerMark(presence, contact, row);
  return mark === 'ok' && log.kind === 'behind' && log.lasting ? 'busy' : mark;
}

/** A follower's contact status. A leader's report from before the server stopped responding is ignored. */
export function contactOf(presence: Presence, row: PeerFacts | null, reportedAt: LocalMs | null): ContactStatus {
  if (presence.kind === 'silent' && (reportedAt === null || reportedAt <= presence.since)) return { kind: 'unknown' };
  return presence.kind === 'unknown' ? { kind: 'unknown' } : contactStatus(row);
}

/** It is damaged, and no lag shows that. One that is behind is described by its lag. */
export function lacksMessages({ isDamaged, store }: Pick<ReplicaModel, 'isDamaged' | 'store'>): boolean {
  return isDamaged === true && (store.kind === 'leader' || store.kind === 'complete' || isEmptyReplica(store));
}

/** A replica's own mark is about its part in the group, which a damaged one still plays. */
export function shownMarkOf(replica: Pick<ReplicaModel, 'isDamaged' | 'store' | 'mark'>): HealthMark {
  return lacksMessages(replica) ? 'warn' : replica.mark;
}

const order: readonly HealthMark[] = ['ok', 'busy', 'unknown', 'warn', 'crit'];

/** The most severe mark, or `none` if there are no marks. */
export function worstMark(marks: Iterable<HealthMark>, none: HealthMark): HealthMark {
  let worst: HealthMark | null = null;
  for (const mark of marks) if (worst === null || order.indexOf(mark) > order.indexOf(worst)) worst = mark;
  return worst ?? none;
}
