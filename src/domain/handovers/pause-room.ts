/** Whether a stream can hold what arrives while its consumers are paused, and still keep what they have not read. */
import type { DurationMs } from '../base/time';
import type { JsonObject } from '../config/schema/write';
import type { SeenStream } from './plan';
import { limitIn } from './settings';

export interface Volume {
  readonly messages: number;
  readonly bytes: number;
}

export interface StreamLoad {
  /** From the first message that a consumer needs to the last. */
  readonly unread: Volume;
  /** For each second. */
  readonly inflow: Volume;
}

/** The consumers get 10 s for their acknowledgements, and are then placed (ms). */
export const shortestWait: DurationMs = 15_000;
/** Traffic may rise, and a copy may be slow. */
const margin = 2;

/** The limits at which a stream discards stored messages, and does not refuse new ones. */
function displacingLimits(settings: JsonObject) {
  const discardsOld = settings['discard'] !== 'new';
  const perSubject = limitIn(settings, 'max_msgs_per_subject');
  // Where the latest message of a subject is its value, a consumer needs no earlier one.
  const isLatestWins = perSubject === 1 && settings['retention'] === 'limits';
  return {
    messages: discardsOld ? limitIn(settings, 'max_msgs') : Infinity,
    bytes: discardsOld ? limitIn(settings, 'max_bytes') : Infinity,
    perSubject: isLatestWins || settings['discard_new_per_subject'] === true ? Infinity : perSubject,
    age: limitIn(settings, 'max_age') / 1e6,
  };
}

export function hasDisplacingLimit(settings: JsonObject): boolean {
  return Math.min(...Object.values(displacingLimits(settings))) < Infinity;
}

export function couldDisplace(settings: JsonObject, { unread, inflow }: StreamLoad, wait: DurationMs): boolean {
  if (inflow.messages === 0) return false;
  const limits = displacingLimits(settings);
  const seconds = (margin * wait) / 1000;
  const messages = inflow.messages * seconds;
  if (unread.messages + messages > limits.messages || unread.bytes + inflow.bytes * seconds > limits.bytes) return true;
  // All new messages may have one subject.
  return messages > limits.perSubject || margin * wait > limits.age;
}

export function unreadOf({ settings, messages, bytes, lastSeq }: SeenStream, firstNeeded: number): Volume {
  const after = Math.max(0, lastSeq + 1 - firstNeeded);
  const unread = settings['retention'] === 'limits' ? Math.min(messages, after) : messages;
  return { messages: unread, bytes: unread * (bytes / Math.max(messages, 1)) };
}

/** From two looks at a stream. Once it removes messages too, the new ones are taken to be of its average size. */
export function inflowOf(earlier: SeenStream, later: SeenStream, elapsed: DurationMs): Volume {
  const messages = Math.max(0, later.lastSeq - earlier.lastSeq);
  const hasOnlyGrown = later.messages - earlier.messages === messages;
  const bytes = hasOnlyGrown ? later.bytes - earlier.bytes : messages * (later.bytes / Math.max(later.messages, 1));
  return { messages: (1000 * messages) / elapsed, bytes: (1000 * bytes) / elapsed };
}
