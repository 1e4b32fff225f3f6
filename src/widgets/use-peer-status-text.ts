import type { MetaPeer } from '../domain/cluster/model/cluster-model';
import { isInLameDuck, isInService } from '../domain/cluster/model/presence';
import { useTranslation, type Translate } from '../ui/translate';
import { useNow } from '../ui/use-now';
import { formatAge, formatLastSeen } from './format';
import { presenceKey, presenceSince } from './presence';

export interface PeerStatusText {
  /** Whether it answers, and when the leader heard it: `heard 0.3 s ago`, `silent 14 s`. */
  readonly contact: string;
  /** How far it is behind; `null`: nothing to say of it. */
  readonly log: string | null;
  /** Both in a few letters, for a narrow column: `0.3 s`, `41 behind`, `silent 14 s`. */
  readonly short: string;
  readonly all: readonly string[];
}

/** What is to be said of a member: that it is silent, else when it was heard and how far it is behind. */
export function usePeerStatusText(peer: MetaPeer): PeerStatusText {
  const { t } = useTranslation();
  const now = useNow();
  const contact = describeContact(t, peer, now);
  const log = describeLogLag(t, peer);
  return { contact, log, short: shortStatus(t, peer, now), all: log === null ? [contact] : [contact, log] };
}

function describeContact(t: Translate, { presence, contact }: MetaPeer, now: number): string {
  if (!isInService(presence)) {
    const since = presenceSince(presence);
    if (since === null) return t(`model:presence.${presenceKey(presence)}`);
    return t(since.id, { age: formatAge(Math.max(now - since.at, 0)) });
  }
  // Nobody leads, so that nobody says when it was heard.
  if (contact.kind === 'unknown') return t('model:presence.answering');
  return t(`model:contact.${contact.kind}`, { age: 'age' in contact ? formatLastSeen(contact.age) : '' });
}

function describeLogLag(t: Translate, { log }: MetaPeer): string | null {
  if (log.kind === 'leader') return null;
  if (log.kind === 'even') return t('model:log.even');
  const entries = log.kind === 'behind' ? log.entries : log.lastEntries;
  if (entries === null) return null;
  return t(log.kind === 'behind' ? 'model:log.behind' : 'model:log.last', { count: entries });
}

function shortStatus(t: Translate, peer: MetaPeer, now: number): string {
  const { presence, contact, log } = peer;
  if (isInLameDuck(presence)) return t('meta:short.leaving');
  if (presence.kind === 'silent' && presence.announced !== 'shutdown')
    return t('meta:short.silent', { age: formatAge(Math.max(now - presence.since, 0)) });
  if (presence.kind !== 'answering') return describeContact(t, peer, now);
  if (log.kind === 'behind') return t('meta:short.behind', { entries: log.entries });
  return 'age' in contact ? formatLastSeen(contact.age) : describeContact(t, peer, now);
}
