import type { StoredData } from '#domain/config/stream/stored-data.ts';
import { counter, field, fields, optional, size, timeOrNull, type ReplyFields } from './decode.ts';

/** The message counts and timestamps in a `STREAM.INFO` reply. */
export function storedOf(reply: ReplyFields): StoredData {
  const state = field(reply, 'state', fields);
  return {
    created: optional(reply, 'created', timeOrNull, null),
    messages: field(state, 'messages', counter),
    bytes: optional(state, 'bytes', counter, 0),
    firstSeq: optional(state, 'first_seq', counter, 0),
    lastSeq: optional(state, 'last_seq', counter, 0),
    subjectCount: optional(state, 'num_subjects', size, 0),
    consumerCount: optional(state, 'consumer_count', size, 0),
    firstTime: optional(state, 'first_ts', timeOrNull, null),
    lastTime: optional(state, 'last_ts', timeOrNull, null),
    at: optional(reply, 'ts', timeOrNull, null),
  };
}
