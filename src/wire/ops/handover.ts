import { isObject, plain, type JsonObject } from '#domain/config/schema/write.ts';
import type { SeenConsumer } from '#domain/handovers/consumers.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { field, fields, Mismatch, optional, size, text, timeOrNull, type ReplyFields } from '#wire/decode.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily } from '#wire/family.ts';
import { groupFacts } from '#wire/raft.ts';
import { consumerPage } from './account.ts';

/** `STREAM.INFO`, with the configuration exactly as received. `leaderless`: a follower has responded for want of a leader. */
export const seenStreamReply = apiFamily<SeenStream | 'leaderless'>('STREAM.INFO', (reply) => {
  const [config, state] = [field(reply, 'config', fields), field(reply, 'state', fields)];
  const { leader, replicas: followers } = groupFacts(optional(reply, 'cluster', fields, {}));
  const replicas = optional(config, 'num_replicas', size, 1);
  if (leader === null && replicas > 1) return 'leaderless';
  return {
    created: optional(reply, 'created', timeOrNull, null),
    settings: asReceived(config),
    state: asReceived(state),
    messages: field(state, 'messages', size),
    bytes: field(state, 'bytes', size),
    firstSeq: field(state, 'first_seq', size),
    lastSeq: field(state, 'last_seq', size),
    firstTime: optional(state, 'first_ts', timeOrNull, null),
    lastTime: optional(state, 'last_ts', timeOrNull, null),
    servers: [leader, ...followers.map(({ name }) => name)].filter((name) => name !== null),
    isSettled: followers.length === replicas - 1 && followers.every(({ current, offline }) => current && !offline),
  };
});

/** Only the configuration in `STREAM.INFO`, which a follower knows too. */
export const settingsReply = apiFamily<JsonObject>('STREAM.INFO', (reply) =>
  asReceived(field(reply, 'config', fields)),
);

export const seenConsumerReply = apiFamily<SeenConsumer>('CONSUMER.INFO', seenConsumer);

export const seenConsumerPage = consumerPage(seenConsumer);

function seenConsumer(reply: ReplyFields): SeenConsumer {
  return {
    name: field(reply, 'name', text),
    settings: asReceived(field(reply, 'config', fields)),
    ackFloor: field(field(reply, 'ack_floor', fields), 'stream_seq', size),
    delivered: field(field(reply, 'delivered', fields), 'stream_seq', size),
    ackPending: optional(reply, 'num_ack_pending', size, 0),
    pending: optional(reply, 'num_pending', size, 0),
  };
}

function asReceived(value: ReplyFields): JsonObject {
  const json = plain(exact(value));
  if (!isObject(json)) throw new Mismatch('not an object');
  return json;
}
