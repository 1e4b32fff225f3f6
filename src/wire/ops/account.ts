import type { StreamConsumers } from '#domain/account/account.ts';
import { approximate, type Limit } from '#domain/base/count.ts';
import { consumerName, streamName } from '#domain/base/ids.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { readConsumerConfig } from '#domain/config/consumer/wire.ts';
import type { AccountLimits, ExistingStream, Limits } from '#domain/config/stream/context.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import type { TargetStream } from '#domain/streaming/move/target.ts';
import {
  counter,
  entries,
  field,
  fields,
  flag,
  limit,
  named,
  optional,
  rows,
  size,
  text,
  type ReplyFields,
} from '#wire/decode.ts';
import type { Page } from '#wire/decoded.ts';
import { exact } from '#wire/exact.ts';
import { apiFamily } from '#wire/family.ts';
import { consumerInfoOf } from './consumer-info.ts';

/**
 * `JSApiListLimit`
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L454
 */
const listLimit = 256;

/**
 * An asset with no server left is reported by the meta leader and also listed in `missing`. One that requires a newer
 * server is in both `missing` and `offline` (2.12+).
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_cluster.go#L12434-L12483
 */
function page<Item extends { readonly name: string }>(reply: ReplyFields, items: readonly Item[]): Page<Item> {
  const named = new Set([
    ...rows(reply, 'missing', text),
    ...optional(
      reply,
      'offline',
      entries((name) => name),
      [],
    ),
  ]);
  for (const { name } of items) named.delete(name);
  return {
    items,
    total: optional(reply, 'total', size, items.length),
    limit: optional(reply, 'limit', size, 0) || listLimit,
    missing: named.size,
  };
}

/** `STREAM.LIST`, 256 per page. `streams` is `null` if there are none. */
export const streamListPage = apiFamily<Page<ExistingStream>>('STREAM.LIST', (reply) =>
  page(reply, rows(reply, 'streams', existingStream)),
);

/** The same with each stream's state, for a move from NATS Streaming. */
export const targetStreamPage = apiFamily<Page<TargetStream>>('STREAM.LIST', (reply) =>
  page(reply, rows(reply, 'streams', targetStream)),
);

export const targetStreamReply = apiFamily<TargetStream>('STREAM.INFO', targetStream);

function existingStream(info: unknown): ExistingStream {
  const config = field(fields(info), 'config', wholeConfig);
  return { name: field(config, 'name', named(streamName)), config: readStreamConfig(config).config };
}

function targetStream(info: unknown): TargetStream {
  const state = optional(fields(info), 'state', fields, {});
  const of = (name: string) => approximate(optional(state, name, counter, 0));
  const totals = { firstSeq: of('first_seq'), lastSeq: of('last_seq'), messages: of('messages'), bytes: of('bytes') };
  return {
    ...existingStream(info),
    ...totals,
    consumers: of('consumer_count'),
    created: optional(fields(info), 'created', text, ''),
  };
}

/** `CONSUMER.LIST`, 256 per page. */
export const consumerListPage = apiFamily<Page<StreamConsumers['consumers'][number]>>('CONSUMER.LIST', (reply) => {
  const items = rows(reply, 'consumers', (row) => {
    const consumer = fields(row);
    const config = optional(consumer, 'config', wholeConfig, {});
    return { name: field(consumer, 'name', named(consumerName)), config: readConsumerConfig(config).config };
  });
  return page(reply, items);
});

/** The same with each consumer's state. */
export const consumerStatePage = consumerPage((row) => ({
  name: field(row, 'name', named(consumerName)),
  ...consumerInfoOf(row),
}));

export function consumerPage<Item extends { readonly name: string }>(itemOf: (row: ReplyFields) => Item) {
  return apiFamily('CONSUMER.LIST', (reply) => {
    // On 2.11, a consumer with no server left has a row without a name. It is listed in `missing` too.
    const items = rows(reply, 'consumers', fields)
      .filter((row) => optional(row, 'name', text, '') !== '')
      .map(itemOf);
    // Conclave's own temporary consumers get no application's messages, so it does not matter if one is silent.
    const silent = rows(reply, 'missing', text).filter(
      (name) => isReader(name) && !items.some((one) => one.name === name),
    );
    const listed = page(reply, items);
    return { ...listed, missing: listed.missing - silent.length };
  });
}

/** `STREAM.NAMES` or `CONSUMER.NAMES`, 1,024 per page. */
export const namesPage = apiFamily<Page<string>>('NAMES', (reply) => {
  const items = [...rows(reply, 'streams', text), ...rows(reply, 'consumers', text)];
  const total = optional(reply, 'total', size, items.length);
  // An empty page before the end would be asked for again and again.
  return { items, total, limit: items.length || total, missing: items.length === 0 ? total : 0 };
});

/** `$JS.API.INFO`: one set of limits, or one per replica count (`tiers`: `R1`, `R3`). */
export const accountLimitsReply = apiFamily<Limits>('INFO', (reply) => {
  const tiers = optional(reply, 'tiers', entries(tierOf), []);
  if (tiers.length === 0) return { kind: 'flat', limits: field(reply, 'limits', limitsOf) };
  return { kind: 'tiered', tiers: new Map(tiers.flatMap((tier) => (tier === null ? [] : [tier]))) };
});

/** As received, with exact integers. */
const wholeConfig = (value: unknown): ReplyFields => fields(exact(fields(value)));

function tierOf(name: string, value: unknown): readonly [number, AccountLimits] | null {
  const [, replicas] = /^R(\d{1,2})$/.exec(name) ?? [];
  return replicas === undefined ? null : [Number(replicas), field(fields(value), 'limits', limitsOf)];
}

function limitsOf(value: unknown): AccountLimits {
  const reported = fields(value);
  const limitField = (name: string): Limit => optional(reported, name, limit, 'unlimited');
  return {
    maxMemory: limitField('max_memory'),
    maxStorage: limitField('max_storage'),
    maxStreams: limitField('max_streams'),
    maxConsumers: limitField('max_consumers'),
    maxAckPending: limitField('max_ack_pending'),
    memoryMaxStreamBytes: limitField('memory_max_stream_bytes'),
    storageMaxStreamBytes: limitField('storage_max_stream_bytes'),
    maxBytesRequired: optional(reported, 'max_bytes_required', flag, false),
  };
}
