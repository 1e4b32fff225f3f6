import { approximate, compare, subtract, type Count, type Limit } from '../../base/count';
import type { ServerMs } from '../../base/time';
import { millisecond } from '../schema/duration';
import type { StreamConfig, StreamField } from './fields';

/** The stream state needed to tell what a limit would delete. Times are by one server's clock. */
export interface StoredData {
  readonly messages: Count;
  readonly bytes: Count;
  /** The times of the first and last message, and of the report; `null` if not reported, as before 2.10. */
  readonly firstTime: ServerMs | null;
  readonly lastTime: ServerMs | null;
  readonly at: ServerMs | null;
  /** Messages older than the requested age limit; omitted if not counted. */
  readonly older?: Count;
}

/** Messages deleted immediately when a limit is tightened to its value in `after`; `null`: an unknown number. */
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

/** Messages before this time exceed the age limit; `null` without a limit or a reported time. */
export function oldestKept({ maxAge }: StreamConfig, at: ServerMs | null): number | null {
  return at === null || maxAge === 0 ? null : at - approximate(maxAge) / millisecond;
}
