import { isReader } from '#domain/cluster/verification/readers.ts';
import { isObject, plain, type JsonObject } from '#domain/config/schema/write.ts';
import type { SeenConsumer } from '#domain/handovers/consumers.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { field, fields, Mismatch, optional, rows, size, text, timeOrNull, type ReplyFields } from '#wire/decode.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily } from '#wire/family.ts';
import { groupFacts } from '#wire/raft.ts';

/** `STREAM.INFO`, with the configuration exactly as received. `null`: a follower has responded for want of a leader. */
export const seenStreamReply = apiFamily<SeenStream | null>('STREAM.INFO', (reply) => {
  const [config, state] = [field(reply, 'config', fields), field(reply, 'state', fields)];
  const { leader, replicas: followers } = groupFacts(optional(reply, 'cluster', fields, {}));
  const replicas = optional(config, 'num_replicas', size, 1);
  if (leader === null && replicas > 1) return null;
  return {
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

/** One page of `CONSUMER.LIST`, without Conclave's own. `isWhole`: the leader of each consumer has responded. */
export const seenConsumersReply = apiFamily('CONSUMER.LIST', (reply) => {
  const named = rows(reply, 'consumers', fields).filter((row) => optional(row, 'name', text, '') !== '');
  return {
    consumers: named.map(seenConsumer).filter(({ name }) => !isReader(name)),
    isWhole: rows(reply, 'missing', text).every(isReader),
    total: optional(reply, 'total', size, 0),
    limit: field(reply, 'limit', size),
  };
});

/** `STREAM.NAMES` */
export const namesReply = apiFamily('STREAM.NAMES', (reply) => rows(reply, 'streams', text));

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
