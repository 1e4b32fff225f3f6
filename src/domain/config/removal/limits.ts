/** What a stream's limits remove when they are changed. */
import { approximate, compare, max, min, subtract, type Count, type Limit } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { anyHas } from '#domain/base/version.ts';
import { millisecond } from '#domain/config/schema/duration.ts';
import type { StreamEdit } from '#domain/config/stream/diff.ts';
import type { StreamConfig, StreamField } from '#domain/config/stream/fields.ts';
import {
  between,
  exactly,
  none,
  storedBefore,
  sum,
  upTo,
  type CountBounds,
  type StoredMessages,
} from './stored-messages.ts';

/** A changed setting that can remove messages. */
export interface Cause {
  readonly field: StreamField;
  /** It takes the oldest messages, so together with another that does, it removes only the larger number. */
  readonly takesOldest: boolean;
  readonly count: (stored: StoredMessages) => CountBounds;
}

/** Messages that reach a new age limit within this time count too: a plan is not sent the moment it is made (ms). */
const ageMargin: DurationMs = 15_000;

/** A message takes 16 bytes in memory besides its subject, and more on disk. */
const smallestMessage = 17;

export function limitCauses(edit: StreamEdit): readonly Cause[] {
  const { before, after } = edit;
  const causes = [
    totalCause(edit, 'maxMsgs', ({ messages }) => exactly(beyond(messages, after.maxMsgs))),
    totalCause(edit, 'maxBytes', (stored) => overBytes(stored, after.maxBytes)),
    isTighter(before.maxAge, after.maxAge) && cause('maxAge', !after.allowMsgTtl, (stored) => tooOld(stored, after)),
    perSubjectCause(edit),
    // Only from another stream can a message with a TTL have arrived while they were not allowed.
    after.allowMsgTtl &&
      !before.allowMsgTtl &&
      (before.mirror !== null || before.sources.length > 0) &&
      cause('allowMsgTtl', false, ({ messages }) => upTo(messages)),
  ];
  return causes.filter((one) => one !== false);
}

/** The times before which messages are too old now, and within the margin; none without a limit or a reported time. */
export function ageCutoffs({ maxAge }: StreamConfig, { at }: StoredMessages): readonly number[] {
  if (at === null || maxAge === 0) return [];
  const oldest = Math.floor(at - approximate(maxAge) / millisecond);
  return [oldest, oldest + ageMargin];
}

function cause(field: StreamField, takesOldest: boolean, count: Cause['count']): Cause {
  return { field, takesOldest, count };
}

/** A stream that has kept an excess loses it when it starts to discard old messages. */
function totalCause({ before, after, versions }: StreamEdit, field: 'maxMsgs' | 'maxBytes', count: Cause['count']) {
  const isLowered = isTighter(before[field], after[field]);
  if (after.discard === 'old') {
    if (isLowered) return cause(field, true, count);
    return before.discard !== 'old' && isLimited(after[field]) && cause('discard', true, count);
  }
  return isLowered && anyHas(versions, 'limitsUnsettled') && cause(field, true, unsure(count));
}

function perSubjectCause({ before, after, versions }: StreamEdit) {
  const [was, limit] = [before.maxMsgsPerSubject, after.maxMsgsPerSubject];
  const count = (stored: StoredMessages) => overPerSubject(stored, limit);
  const isSure = isLimited(was) || !anyHas(versions, 'limitsUnsettled');
  return isTighter(was, limit) && cause('maxMsgsPerSubject', false, isSure ? count : unsure(count));
}

function unsure(count: Cause['count']): Cause['count'] {
  return (stored) => upTo(count(stored).atMost);
}

function isLimited(limit: Limit): limit is Count {
  return limit !== 'unlimited' && limit > 0;
}

export function isTighter(before: Limit, after: Limit): boolean {
  return isLimited(after) && (!isLimited(before) || compare(after, before) < 0);
}

function beyond(amount: Count, limit: Limit): Count {
  return isLimited(limit) ? max(subtract(amount, limit), 0) : 0;
}

function overBytes({ messages, bytes }: StoredMessages, limit: Limit): CountBounds {
  const excess = approximate(beyond(bytes, limit));
  const bounds = between(1, min(messages, Math.ceil(excess / smallestMessage)));
  return excess === 0
    ? bounds
    : { ...bounds, likely: Math.ceil((excess * approximate(messages)) / approximate(bytes)) };
}

function overPerSubject({ messages, subjectCount, bySubject }: StoredMessages, limit: Limit): CountBounds {
  if (bySubject !== undefined) return exactly(sum([...bySubject.values()].map((own) => beyond(own, limit))));
  if (subjectCount === 0 || !isLimited(limit)) return upTo(beyond(messages, limit));
  // The fewest go if the messages are spread evenly, and the most if all subjects but one have a single message.
  const room = BigInt(subjectCount) * BigInt(limit);
  return between(subtract(messages, room), beyond(subtract(messages, subjectCount - 1), limit));
}

function tooOld(stored: StoredMessages, after: StreamConfig): CountBounds {
  const [now, soon] = ageCutoffs(after, stored).map((time) => storedBeforeTime(stored, time));
  if (now === undefined || soon === undefined) return upTo(stored.messages);
  // A message's own TTL can be "never".
  return between(after.allowMsgTtl ? 0 : now.atLeast, soon.atMost);
}

function storedBeforeTime(stored: StoredMessages, time: number): CountBounds {
  const { messages, firstTime, lastTime, sequenceAt } = stored;
  if (firstTime === null || lastTime === null) return upTo(messages);
  if (firstTime >= time) return none;
  if (lastTime < time) return exactly(messages);
  const sequence = sequenceAt?.get(time);
  return sequence === undefined ? between(1, messages) : storedBefore(stored, sequence);
}
