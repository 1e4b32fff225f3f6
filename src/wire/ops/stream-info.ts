import type { StreamContent } from '#domain/actions/commands/preflight.ts';
import { add, type Count } from '#domain/base/count.ts';
import { identityOf } from '#domain/cluster/model/identity.ts';
import type { StoredData } from '#domain/config/stream/stored-data.ts';
import { patternMatches } from '#domain/session/access/rights.ts';
import { counter, entries, field, fields, flag, optional, size, text, type ReplyFields } from '#wire/decode.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily } from '#wire/family.ts';
import { storedOf } from '#wire/stored.ts';

/** A stream as reported by `STREAM.INFO`. */
export interface StreamInfoResponse {
  readonly created: string;
  /** As received, with exact integers, for `readStreamConfig`. */
  readonly config: unknown;
  readonly content: StreamContent;
  readonly stored: StoredData;
}

/** Replies to `STREAM.INFO`, with or without `subjects_filter`. */
export const streamInfoReply = apiFamily<StreamInfoResponse>('STREAM.INFO', (reply) => {
  const config = field(reply, 'config', fields);
  const state = field(reply, 'state', fields);
  const created = optional(reply, 'created', text, '');
  const stored = storedOf(reply);
  const { messages, lastTime } = stored;
  return {
    created,
    config: exact(config),
    stored,
    content: {
      created,
      identity: identityOf(stored),
      messages,
      firstSeq: field(state, 'first_seq', counter),
      lastSeq: field(state, 'last_seq', counter),
      lastTime,
      consumers: optional(state, 'consumer_count', size, 0),
      sealed: optional(config, 'sealed', flag, false),
      denyDelete: optional(config, 'deny_delete', flag, false),
      denyPurge: optional(config, 'deny_purge', flag, false),
      matching: messages,
      firstMatching: null,
    },
  };
});

/** Total messages on the subjects of a filtered reply. `null`: there are more subjects than fit in one reply. */
export const matchingReply = (filter: string) =>
  apiFamily<Count | null>('STREAM.INFO', (reply) => {
    // Older servers, such as 2.12, list `ab` for the filter `a*`, but do not purge it.
    const matching = entries((subject, value) => (patternMatches(filter, subject.split('.')) ? counter(value) : 0));
    const counts = optional(field(reply, 'state', fields), 'subjects', matching, []);
    return isWhole(reply, counts.length) ? counts.reduce<Count>((sum, one) => add(sum, one), 0) : null;
  });

/**
 * `total` is reported when subjects are paged (2.9+). A page holds up to 100,000.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L435
 */
function isWhole(reply: ReplyFields, listed: number): boolean {
  return optional(reply, 'total', size, listed) <= listed;
}
