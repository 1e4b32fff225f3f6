import { approximate, compare, subtract } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { hasOldMessages, reusesSequences } from '#domain/cluster/model/identity.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { HeldStream, Loss } from './loss.ts';

export type StreamWithState = StreamModel & { readonly state: StreamState };

/** `thinned`: it has all its sequences, but messages were removed, and none of its settings removes any. */
export type Damage = 'gone' | 'replaced' | 'rewound' | 'thinned';

/** Allows for the difference between a server's clock and Conclave's (ms). */
const clockMargin: DurationMs = 10_000;

/** A standalone server lists a stream that it cannot run as if it were empty. */
export function isReported(stream: StreamModel | undefined): stream is StreamWithState {
  return stream?.source === 'reported' && stream.state !== null && stream.offline === null;
}

/** How a stream differs from what it held. `null`: it continues from there. */
export function damageOf(held: HeldStream, stream: StreamWithState, now: LocalMs): Damage | null {
  const [old, { state }] = [held.state, stream];
  const isShort = compare(state.lastSeq, old.lastSeq) < 0;
  if (isCreatedSince(held, stream) && (isShort || !(hasOldMessages(old, state) || endsAsBefore(old, state))))
    return 'replaced';
  return contentDamage(old, stream, now)?.kind ?? null;
}

/** The same by the messages alone, whenever the stream was created, with the least number of them that are gone. */
export function contentDamage(
  old: StreamState,
  stream: StreamWithState,
  now: LocalMs,
): { readonly kind: 'rewound' | 'thinned'; readonly messages: number } | null {
  const { state } = stream;
  if (compare(state.lastSeq, old.lastSeq) < 0 || reusesSequences(old, state))
    return { kind: 'rewound', messages: lostByRewind(old, state) };
  const messages = removedSince(old, state);
  return messages > 0 && !removesByItself(old, stream, now) ? { kind: 'thinned', messages } : null;
}

/** The least number of the old messages that are gone. */
export function messagesLost(held: HeldStream, damage: Damage, state: StreamState | null, now: LocalMs): number {
  const { state: old, maxAge, lastSeen } = held;
  if (maxAge !== undefined && lastSeen + maxAge < now) return 0;
  const all = approximate(old.messages);
  if (state === null) return all;
  return damage === 'thinned' ? Math.min(all, removedSince(old, state)) : lostByRewind(old, state);
}

function lostByRewind(old: StreamState, state: StreamState): number {
  const all = approximate(old.messages);
  if (!hasOldMessages(old, state)) return all;
  return Math.min(all, Math.max(1, approximate(subtract(old.lastSeq, state.lastSeq)) - old.deleted));
}

/** Whether the stream has everything again that it held. */
export function isBack({ code, held, messages, isPartial }: Loss, stream: StreamWithState, now: LocalMs): boolean {
  const [old, { state }] = [held.state, stream];
  // Messages that were published during the move, and consumers' positions, cannot be recognised if they return.
  if (code === 'lostInMove') return false;
  const wasGone = code !== 'streamRewound';
  if (messages === 0) return wasGone || compare(state.lastSeq, old.lastSeq) >= 0;
  if (damageOf(held, stream, now) !== null) return false;
  const isComplete = removedSince(old, state) <= 0;
  if (isComplete && endsAsBefore(old, state)) return true;
  // A mirror gets the same messages under the same sequences.
  if (isPartial && stream.mirror === null) return false;
  const isSameStream = wasGone && held.created !== null && stream.created === held.created;
  return isSameStream || hasOldMessages(old, state);
}

/** Whether it has the first of the old messages, but not the last. */
export function isCutShort(old: StreamState, state: StreamState): boolean {
  return hasOldMessages(old, state) && (compare(state.lastSeq, old.lastSeq) < 0 || reusesSequences(old, state));
}

/** The number of messages that were stored in the stream and are no longer in it. */
export function removedFrom({ lastSeq, messages }: StreamState): number {
  return approximate(subtract(lastSeq, messages));
}

/**
 * A different time alone is not enough: see `created` in docs/internals/server-facts.md. The shift is in whole seconds.
 */
function isCreatedSince(held: HeldStream, { created, clockShift }: StreamWithState): boolean {
  return (
    created !== null && held.created !== null && created !== held.created && created + clockShift > held.lastSeen - 1000
  );
}

function removedSince(old: StreamState, state: StreamState): number {
  return removedFrom(state) - removedFrom(old);
}

function endsAsBefore(old: StreamState, state: StreamState): boolean {
  return state.lastSeq === old.lastSeq && state.lastTime === old.lastTime;
}

/** The highest `max_payload` that the servers accept by default. Removing one message frees at most this. */
const largestMessage = 64 * 2 ** 20;
const removingSettings = ['allow_msg_ttl', 'allow_msg_schedules'];

/** Whether a limit or the retention policy may have removed messages. Unknown settings explain nothing. */
function removesByItself(old: StreamState, stream: StreamWithState, now: LocalMs): boolean {
  return stream.config !== null && (stream.config.retention !== 'limits' || isLimitRemoving(old, stream, now));
}

/** Whether any setting but the retention policy may have removed messages. */
export function isLimitRemoving(old: StreamState, stream: StreamWithState, now: LocalMs): boolean {
  const { config, state, clockShift } = stream;
  if (config === null) return false;
  const { maxAge, maxMessages, maxBytes, maxMessagesPerSubject, other } = config;
  if (removingSettings.some((name) => other[name] === true)) return true;
  if (maxAge !== 'unlimited' && (old.firstTime ?? 0) + clockShift + maxAge < now + clockMargin) return true;
  // Everything else makes room for new messages, or leaves gaps among them.
  if (state.lastSeq === old.lastSeq) return false;
  return (
    (maxMessages !== 'unlimited' && compare(state.messages, maxMessages) >= 0) ||
    (maxBytes !== 'unlimited' && approximate(state.bytes) + largestMessage > approximate(maxBytes)) ||
    maxMessagesPerSubject !== 'unlimited' ||
    other['allow_rollup_hdrs'] === true ||
    other['mirror'] != null
  );
}
