import type { MetaPeer } from '#domain/cluster/model/cluster-model.ts';
import { isInLameDuck } from '#domain/cluster/model/presence.ts';
import { formatAge, formatLastSeen } from '#text/format.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { isUnremarkable, presenceKey, presenceSince } from './presence.tsx';

export interface PeerStatusText {
  /** Whether the peer is responding and when the leader last saw it: `seen 0.3 s ago`, `not responding 14 s`. */
  readonly contact: string;
  /** The peer's lag; `null` if there is nothing to show. */
  readonly log: string | null;
  /** Both in short form, for a narrow column, such as `0.3 s`. */
  readonly short: string;
  readonly all: readonly string[];
}

/** Returns a peer's status texts: that it is not responding, or else when it was last seen and its lag. */
export function usePeerStatusText(peer: MetaPeer): PeerStatusText {
  const { t } = useTranslation();
  const now = useNow();
  const contact = describeContact(t, peer, now);
  const log = describeLogLag(t, peer);
  return { contact, log, short: shortStatus(t, peer, now), all: log === null ? [contact] : [contact, log] };
}

function describeContact(t: Translate, { presence, contact }: MetaPeer, now: number): string {
  if (!isUnremarkable(presence)) {
    const since = presenceSince(presence);
    if (since === null) return t(`model:presence.${presenceKey(presence)}`);
    return t(since.id, { age: formatAge(Math.max(now - since.at, 0)) });
  }
  // Without a leader, no server reports when the peer was last seen.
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
  if (!isUnremarkable(presence)) return describeContact(t, peer, now);
  if (log.kind === 'behind') return t('meta:short.behind', { entries: log.entries });
  return 'age' in contact ? formatLastSeen(contact.age) : describeContact(t, peer, now);
}
