import { streamName } from '#domain/base/ids.ts';
import type { ReportedStream, ReportedStreamConfig, SourceFacts, StreamState } from '#domain/replies/jsz.ts';
import { consumerDetail } from './consumer.ts';
import {
  counter,
  field,
  fields,
  flag,
  limit,
  list,
  Mismatch,
  named,
  nanoseconds,
  oneOf,
  optional,
  otherThan,
  rows,
  size,
  text,
  textOrNull,
  timeOrNull,
  type Decoder,
  type ReplyFields,
} from './decode.ts';
import { contact, groupFacts } from './raft.ts';

/** One row of `stream_detail`. */
export function streamDetail(value: unknown): ReportedStream {
  const stream = fields(value);
  return {
    name: field(stream, 'name', named(streamName)),
    created: optional(stream, 'created', timeOrNull, null),
    group: optional(stream, 'cluster', groupFacts, null),
    config: optional(stream, 'config', streamConfig, null),
    state: field(stream, 'state', streamState),
    consumers: optional(stream, 'consumer_detail', list(consumerDetail), null),
    mirror: optional(stream, 'mirror', sourceFacts, null),
    sources: rows(stream, 'sources', sourceFacts),
  };
}

/** The state of the responding server's own replica. */
export function streamState(value: unknown): StreamState {
  const state = fields(value);
  return {
    messages: field(state, 'messages', counter),
    bytes: field(state, 'bytes', counter),
    firstSeq: field(state, 'first_seq', counter),
    firstTime: optional(state, 'first_ts', timeOrNull, null),
    lastSeq: field(state, 'last_seq', counter),
    lastTime: optional(state, 'last_ts', timeOrNull, null),
    subjects: optional(state, 'num_subjects', size, 0),
    deleted: optional(state, 'num_deleted', size, 0),
    lost: optional(state, 'lost', lostMessages, 0),
    consumers: optional(state, 'consumer_count', size, 0),
  };
}

/** `lost: {msgs, bytes}`. `msgs` lists sequences, but only their number matters here. */
const lostMessages: Decoder<number> = (value) => optional(fields(value), 'msgs', length, 0);

/** Only counts the items, because the list can be any length and arrives with every poll. */
const length: Decoder<number> = (value) => {
  if (!Array.isArray(value)) throw new Mismatch('not a list');
  return value.length;
};

/** `mirror` and `sources` in a stream's details: how far it has replicated its upstream. */
function sourceFacts(value: unknown): SourceFacts {
  const source = fields(value);
  const external = optional(source, 'external', externalApi, null);
  const sequence = optional(source, 'seq', counter, null);
  return {
    ...(external === null ? {} : { external }),
    ...(sequence === null ? {} : { sequence }),
    name: field(source, 'name', text),
    lag: optional(source, 'lag', counter, 0),
    active: optional(source, 'active', contact, null),
    error: optional(source, 'error', errorText, null),
  };
}

function externalApi(value: unknown): string | null {
  return optional(fields(value), 'api', textOrNull, null);
}

const errorText: Decoder<string | null> = (value) =>
  typeof value === 'string' ? textOrNull(value) : optional(fields(value), 'description', textOrNull, null);

/** Fields that their properties hold completely. Nested ones have more members than are decoded, so they stay in `other`. */
const knownNames = new Set([
  ...['name', 'subjects', 'description', 'num_replicas', 'max_msgs', 'max_bytes', 'max_age', 'sealed'],
  ...['max_msgs_per_subject', 'max_msg_size', 'max_consumers', 'retention', 'storage', 'discard'],
]);

let lastOther: ReplyFields = {};

/** The stored configuration. Unlike the create request, it has every default filled in. */
export function streamConfig(value: unknown): ReportedStreamConfig {
  const config = fields(value);
  const placement = optional(config, 'placement', fields, {});
  const ofConsumers = optional(config, 'consumer_limits', fields, {});
  const retention = optional(config, 'retention', oneOf('limits', 'interest', 'workqueue'), null);
  const storage = optional(config, 'storage', oneOf('file', 'memory'), null);
  const discard = optional(config, 'discard', oneOf('old', 'new'), null);
  // A choice that only a newer server knows stays in `other`.
  const choices: ReplyFields = { retention, storage, discard };
  lastOther = otherThan((name) => knownNames.has(name) && choices[name] !== null, config, lastOther);
  return {
    retention,
    storage,
    discard,
    subjects: rows(config, 'subjects', text),
    description: optional(config, 'description', text, ''),
    replicas: field(config, 'num_replicas', size),
    maxMessages: optional(config, 'max_msgs', limit, 'unlimited'),
    maxBytes: optional(config, 'max_bytes', limit, 'unlimited'),
    maxAge: optional(config, 'max_age', nanoseconds, 0) || 'unlimited',
    maxMessagesPerSubject: optional(config, 'max_msgs_per_subject', limit, 0) || 'unlimited',
    maxMessageSize: optional(config, 'max_msg_size', limit, 0) || 'unlimited',
    maxConsumers: optional(config, 'max_consumers', limit, 0) || 'unlimited',
    consumerMaxAckPending: optional(ofConsumers, 'max_ack_pending', limit, 0) || 'unlimited',
    consumerMaxIdle: optional(ofConsumers, 'inactive_threshold', nanoseconds, 0) || 'unlimited',
    placementCluster: optional(placement, 'cluster', textOrNull, null),
    placementTags: rows(placement, 'tags', text),
    mirrorOf: optional(config, 'mirror', sourceName, null),
    sourcesOf: rows(config, 'sources', sourceName),
    sealed: optional(config, 'sealed', flag, false),
    other: lastOther,
  };
}

const sourceName: Decoder<string> = (value) => field(fields(value), 'name', text);
