import { approximate, compare, subtract, type Count, type Limit } from '../../base/count';
import type { ServerMs } from '../../base/time';
import { millisecond } from '../schema/duration';
import type { StreamConfig, StreamField } from './fields';

/** What a stream holds, as far as it tells what a limit would cut off. Times are by the clock of one server. */
export interface StoredData {
  readonly messages: Count;
  readonly bytes: Count;
  /** Of its first and its last message, and when this was told; `null`: not told, as before 2.10. */
  readonly firstTime: ServerMs | null;
  readonly lastTime: ServerMs | null;
  readonly at: ServerMs | null;
  /** Messages older than the age limit that is asked for; left out: not counted. */
  readonly older?: Count;
}

/** Messages that go at once when a limit is tightened to what `after` says; `null`: some, or not known how many. */
export function messagesDeletedBy(field: StreamField, after: StreamConfig, stored: StoredData): Count | null {
  const { messages, bytes } = stored;
  if (messages === 0) return 0;
  if (field === 'maxMsgs') return beyond(messages, after.maxMsgs);
  if (field === 'maxMsgsPerSubject' && beyond(messages, after.maxMsgsPerSubject) === 0) return 0;
  if (field === 'maxBytes' && beyond(bytes, after.maxBytes) === 0) return 0;
  return field === 'maxAge' ? messagesDeletedByAge(after, stored) : null;
}

function beyond(amount: Count, limit: Limit): Count {
  return limit === 'unlimited' || compare(amount, limit) <= 0 ? 0 : subtract(amount, limit);
}

function messagesDeletedByAge(
  after: StreamConfig,
  { messages, firstTime, lastTime, at, older }: StoredData,
): Count | null {
  const oldest = oldestKept(after, at);
  if (oldest === null || firstTime === null || lastTime === null) return null;
  if (firstTime >= oldest) return 0;
  return lastTime < oldest ? messages : (older ?? null);
}

/** Messages before that time are beyond the age limit; `null`: there is none, or no time was told. */
export function oldestKept({ maxAge }: StreamConfig, at: ServerMs | null): number | null {
  return at === null || maxAge === 0 ? null : at - approximate(maxAge) / millisecond;
}
