import type { LocalMs } from '../../base/time';
import type { PeerFacts } from '../../replies/raft';
import { contactStatus, type ContactStatus, type LogStatus } from '../raft/replica-status';
import type { HealthMark, Presence } from './cluster-model';

/** Mark of a follower by what the leader says of it. Silent and unheard is `unknown`: not proven bad, never good. */
export function followerMark(presence: Presence, contact: ContactStatus, row: PeerFacts | null): HealthMark {
  if (presence.kind !== 'answering') return 'unknown';
  if (contact.kind === 'lost') return 'warn';
  if (contact.kind === 'unknown') return 'unknown';
  if (contact.kind === 'late' || row?.pending === true) return 'busy';
  return 'ok';
}

/** The same where nothing but the log tells what a follower lacks: in the meta group, and of consumers. */
export function logFollowerMark(
  presence: Presence,
  contact: ContactStatus,
  log: LogStatus,
  row: PeerFacts | null,
): HealthMark {
  const mark = followerMark(presence, contact, row);
  return mark === 'ok' && log.kind === 'behind' && log.lasting ? 'busy' : mark;
}

/** Contact of a follower. The leader's word from before a server fell silent says nothing of it now. */
export function contactOf(presence: Presence, row: PeerFacts | null, reportedAt: LocalMs | null): ContactStatus {
  if (presence.kind === 'silent' && (reportedAt === null || reportedAt <= presence.since)) return { kind: 'unknown' };
  return presence.kind === 'unknown' ? { kind: 'unknown' } : contactStatus(row);
}

const order: readonly HealthMark[] = ['ok', 'busy', 'unknown', 'warn', 'crit'];

/** The most severe of some marks; `none` when there are none. */
export function worstMark(marks: Iterable<HealthMark>, none: HealthMark): HealthMark {
  let worst: HealthMark | null = null;
  for (const mark of marks) if (worst === null || order.indexOf(mark) > order.indexOf(worst)) worst = mark;
  return worst ?? none;
}
