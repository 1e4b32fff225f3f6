/** Whether a stream can hold what arrives while its consumers are paused, and still keep what they have not read. */
import type { DurationMs } from '#domain/base/time.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { canDisplace, displacingLimits } from '#domain/publishing/room.ts';
import type { SeenStream } from './plan.ts';
import { limitIn } from './settings.ts';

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

const maxAgeOf = (settings: JsonObject): DurationMs => limitIn(settings, 'max_age') / 1e6;

export function hasDisplacingLimit(settings: JsonObject): boolean {
  return canDisplace(readStreamConfig(settings).config) || maxAgeOf(settings) < Infinity;
}

export function couldDisplace(settings: JsonObject, { unread, inflow }: StreamLoad, wait: DurationMs): boolean {
  if (inflow.messages === 0) return false;
  const limits = displacingLimits(readStreamConfig(settings).config);
  const seconds = (margin * wait) / 1000;
  const messages = inflow.messages * seconds;
  if (unread.messages + messages > limits.messages || unread.bytes + inflow.bytes * seconds > limits.bytes) return true;
  // All new messages may have one subject.
  return messages > limits.perSubject || margin * wait > maxAgeOf(settings);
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
