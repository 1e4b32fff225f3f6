import type { LocalMs } from '#domain/base/time.ts';
import type { HealthMark, MetaPeer, Presence } from '#domain/cluster/model/cluster-model.ts';
import { isLate } from '#domain/cluster/model/presence.ts';
import { Message } from '#ui/message.tsx';
import { useTranslation, type MessageKey } from '#ui/translate.ts';
import { Age } from './age.tsx';

/** Returns the message key under `model:presence`. */
export function presenceKey(presence: Presence) {
  if (presence.kind === 'silent') return presence.announced ?? 'silent';
  if (presence.kind !== 'answering') return presence.kind;
  if (!presence.leaving) return presence.late ? 'late' : 'answering';
  return presence.leaving.since === null ? 'offline' : 'leaving';
}

/** Responding in time and not leaving, so there is nothing to say about it. */
export function isUnremarkable(presence: Presence): boolean {
  return presenceKey(presence) === 'answering';
}

/** A late peer loses its green on screen. The mark in the model stays, because checks rest on it. */
export function peerMark({ mark, presence }: Pick<MetaPeer, 'mark' | 'presence'>): HealthMark {
  return mark === 'ok' && isLate(presence) ? 'unknown' : mark;
}

/** The message for a state that has a start time, and that time; `null` for the other states. */
export function presenceSince(presence: Presence): { readonly id: MessageKey; readonly at: LocalMs } | null {
  if (presence.kind === 'silent')
    return { id: `model:presenceFor.${presence.announced ?? 'silent'}`, at: presence.since };
  const at = presence.kind === 'answering' ? (presence.leaving?.since ?? null) : null;
  return at === null ? null : { id: 'model:presenceFor.leaving', at };
}

/** Shows whether a server is responding. If it is not, or is in lame duck mode, also shows for how long. */
export function PresenceLabel({ presence }: { readonly presence: Presence }) {
  const { t } = useTranslation();
  const since = presenceSince(presence);
  if (since === null) return t(`model:presence.${presenceKey(presence)}`);
  return <Message id={since.id} elements={{ age: <Age at={since.at} /> }} />;
}

/**
 * Not responding and lame duck mode get the warning colour. An unknown state caused by our own lost connection does
 * not.
 */
export function presenceTextClass(presence: Presence): string {
  switch (presence.kind) {
    case 'answering':
      return presence.leaving ? 'text-warn-ink' : 'text-text-2';
    case 'silent':
    case 'neverHeard':
      return 'text-warn-ink';
    case 'unknown':
      return 'text-unknown-ink';
  }
}
