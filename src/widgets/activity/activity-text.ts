import { floodPause, type ActivityRow, type ChangedField } from '#domain/actions/audit/activity.ts';
import type { EventClient } from '#domain/replies/client-event.ts';
import { formatCount, formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatClock, formatList } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';
import { formatWhen } from '#widgets/days.tsx';

/** What happened, in two or three words. */
export function eventText(t: Translate, row: ActivityRow): string {
  if (row.kind === 'notRunning') return t('activity:restarted');
  return row.kind === 'action' ? t(`actions:done.${row.action}`) : t(`activity:kind.${row.kind}`);
}

const tones: Partial<Readonly<Record<ActivityRow['kind'], Tone>>> = {
  outOfStorage: 'crit',
  streamUnavailable: 'crit',
  // Servers also report it during an ordinary election.
  quorumLost: 'warn',
  silence: 'warn',
  apiLimitReached: 'warn',
  loginRefused: 'warn',
  maxDeliveries: 'warn',
  messageTerminated: 'warn',
  backupFailed: 'warn',
  batchAbandoned: 'warn',
  notRunning: 'unknown',
  flood: 'unknown',
  dropped: 'unknown',
};

/** `null`: neither a failure nor a gap in the timeline. */
export function eventTone({ kind }: ActivityRow): Tone | null {
  return tones[kind] ?? null;
}

/** What an entry tells beyond who did what to which thing; one text for each fact. */
export function detailTexts(t: Translate, row: ActivityRow): readonly string[] {
  const { kind, from, to, amount, sequence, changes } = row;
  if (row.kind === 'link') return [t(`shell:link.${row.state}`)];
  if (row.kind === 'flood') return [t(`activity:flood.${row.channel}`, { pause: formatDuration(floodPause) })];
  if (row.kind === 'action' && to === null) return [t(`activity:outcome.${row.outcome}`)];
  if (kind === 'notRunning') {
    const { since, at } = row;
    return since < at ? [t('activity:notRunning', { from: formatWhen(since, at), to: formatClock(at) })] : [];
  }
  if (row.kind === 'dropped') return [t(`activity:groups.${row.group}`)];
  if (kind === 'anonymousCheck') return [t('activity:detail.anonymousCheck')];
  if (kind === 'streamAvailable')
    return row.since < row.at ? [t('activity:detail.after', { duration: formatDuration(row.at - row.since) })] : [];
  if (kind === 'streamMoved')
    return [
      ...(from === null ? [] : [t('activity:detail.left', { servers: literal(from) })]),
      ...(to === null ? [] : [t('activity:detail.joined', { servers: literal(to) })]),
    ];
  if (row.isPolled) return [t(kind === 'streamDeleted' ? 'activity:detail.vanished' : 'activity:detail.polled')];
  if (kind === 'streamChanged' || kind === 'consumerChanged') {
    if (changes === undefined) return [t('activity:detail.uncompared')];
    return changes.length === 0 ? [t('activity:detail.unchanged')] : changes.map((change) => changeText(t, change));
  }
  if (amount !== undefined)
    return [t(`activity:detail.${kind === 'streamPurged' ? 'purged' : 'dropped'}`, { count: amount })];
  const which = row.times > 1 ? 'lastSequence' : 'sequence';
  return [
    sequence === undefined ? '' : t(`activity:detail.${which}`, { sequence: formatCount(BigInt(sequence)) }),
    `${literal(from ?? '')}${to === null ? '' : ` → ${literal(to)}`}`.trim(),
  ].filter((text) => text !== '');
}

function changeText(t: Translate, { field, from, to }: ChangedField): string {
  const valueText = (value: string | null) => (value === null ? t('activity:detail.unset') : literal(value));
  return t('activity:detail.change', { field: literal(field), from: valueText(from), to: valueText(to) });
}

/** A client's name, or its account if the servers report nothing else. */
export function clientName(t: Translate, { name, address, account }: EventClient): string | null {
  if (name !== null) return literal(name);
  return address === null && account !== null ? t('activity:viaAccount', { account: literal(account) }) : null;
}

/** When and by whom a stream or consumer was deleted, as a sentence. */
export function deletionText(t: Translate, { at, client, isPolled }: ActivityRow, now: number): string {
  const time = formatWhen(at, now);
  if (client === undefined) return t(isPolled ? 'activity:deleted.polled' : 'activity:deleted.anonymously', { time });
  const { user, address } = client;
  const parts = [
    clientName(t, client),
    user === null ? null : t('activity:deleted.user', { user: literal(user) }),
    address === null ? null : literal(address),
  ].filter((part) => part !== null);
  return t('activity:deleted.by', { time, client: formatList(parts, 'comma') });
}

/** Returns what a text filter searches in an entry. Of all words, only the event's are translated, each once. */
export function searchableText(t: Translate): (row: ActivityRow) => string {
  const events = new Map<string, string>();
  return (row) => {
    const key = row.kind === 'action' ? row.action : row.kind;
    const event = events.get(key) ?? eventText(t, row);
    events.set(key, event);
    const { name, user, address, language, account } = row.client ?? {};
    const changes = row.changes?.flatMap(({ field, from, to }) => [field, from, to]) ?? [];
    return [
      event,
      row.subject,
      row.person,
      name,
      user,
      address,
      language,
      account,
      row.from,
      row.to,
      row.sequence,
      ...changes,
    ].join(' ');
  };
}
