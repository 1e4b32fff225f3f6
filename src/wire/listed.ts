import { consumerName, streamName } from '#domain/base/ids.ts';
import type { ReportedConsumer, ReportedStream } from '#domain/replies/jsz.ts';
import type { ListedItem, ListedItems } from '#domain/replies/listed.ts';
import type { GroupFacts } from '#domain/replies/raft.ts';
import { consumerDetail } from './consumer.ts';
import {
  entries,
  field,
  fields,
  named,
  optional,
  rows,
  size,
  text,
  timeOrNull,
  type Decoder,
  type ReplyFields,
} from './decode.ts';
import type { Decoded } from './decoded.ts';
import { apiFamily, family } from './family.ts';
import { groupFacts } from './raft.ts';
import { serverInfo } from './server.ts';
import { streamDetail } from './stream.ts';

/** `$JS.API.STREAM.LIST`, for the model. */
export const listedStreams = apiFamily('STREAM.LIST', (reply) =>
  pageOf(reply, 'streams', listedStream, named(streamName)),
);

/** `$JS.API.CONSUMER.LIST`, for the model. */
export const listedConsumers = apiFamily('CONSUMER.LIST', (reply) => ({
  items: pageOf(reply, 'consumers', consumerDetail, named(consumerName)),
  total: optional(reply, 'total', size, 0),
}));

/** Only what is needed to ask for the rest of either list. `unplaced`: a stream that does not name its server. */
export const listHead = apiFamily('LIST', (reply) => {
  const unplaced = rows(reply, 'streams', fields).find((info) => info['cluster'] == null);
  return {
    total: optional(reply, 'total', size, 0),
    limit: optional(reply, 'limit', size, 0) || 256,
    isWhole: rows(reply, 'missing', text).length === 0,
    unplaced: unplaced ? listedStream(unplaced).name : null,
  };
});

/** Who sent a `$SYS.REQ` reply, even if it is an error. */
export const responder = family('STATZ', (reply) => field(fields(reply), 'server', serverInfo));

const streamInfo = apiFamily('STREAM.INFO', (reply) => reported(reply, listedStream));

const streamNotFound = 10059;

/** `$JS.API.STREAM.INFO`. `null`: it says nothing of the stream. */
export function listedStreamInfo(payload: Uint8Array): ListedItem<ReportedStream> | null {
  return itemOf(streamInfo.read(payload), streamNotFound);
}

const consumerInfo = apiFamily('CONSUMER.INFO', (reply) => reported(reply, consumerDetail));
const consumerNotFound = 10014;

/** `$JS.API.CONSUMER.INFO`. `null`: it says nothing of the consumer. */
export function listedConsumerInfo(payload: Uint8Array): ListedItem<ReportedConsumer> | null {
  return itemOf(consumerInfo.read(payload), consumerNotFound);
}

function itemOf<Detail>(info: Decoded<ListedItem<Detail>>, notFound: number): ListedItem<Detail> | null {
  if (info.ok) return info.value;
  return info.error.kind === 'refused' && info.error.refusal.errorCode === notFound ? { kind: 'gone' } : null;
}

/** Unlike JSZ, the API has the name only in the configuration. */
function listedStream(value: unknown): ReportedStream {
  const info = fields(value);
  return streamDetail({ ...info, name: field(info, 'config', fields)['name'] });
}

function reported<Detail>(info: ReplyFields, detail: Decoder<Detail>) {
  return { kind: 'reported', detail: detail(info), time: optional(info, 'ts', timeOrNull, null) } as const;
}

/**
 * An asset whose servers are all offline is in `missing`, and also has a row with zeros that the meta leader made up.
 * One without a leader may have a row from each peer.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_cluster.go#L12434-L12483
 */
function pageOf<Name extends string, Detail extends { readonly name: Name; readonly group: GroupFacts | null }>(
  reply: ReplyFields,
  list: string,
  detail: Decoder<Detail>,
  name: Decoder<Name>,
): ListedItems<Name, Detail> {
  const reasons = new Map(
    optional(
      reply,
      'offline',
      entries((key, why) => [name(key), text(why)] as const),
      [],
    ),
  );
  const missing = new Set([...rows(reply, 'missing', name), ...reasons.keys()]);
  const items = new Map<Name, ListedItem<Detail>>();
  for (const one of missing) items.set(one, { kind: 'missing', holders: [], offline: reasons.get(one) ?? null });
  for (const info of rows(reply, list, fields)) {
    const config: ReplyFields = optional(info, 'config', fields, {});
    const own = [info['name'], config['name'], config['durable_name']].find(Boolean);
    // The made-up row of an ephemeral consumer may have no name at all.
    if (own === undefined) continue;
    const key = name(own);
    const group = optional(info, 'cluster', groupFacts, null);
    if (missing.has(key)) {
      const holders = group?.replicas.flatMap((peer) => peer.name ?? []) ?? [];
      items.set(key, { kind: 'missing', holders, offline: reasons.get(key) ?? null });
    } else if (!items.has(key) || group?.leader != null) items.set(key, reported(info, detail));
  }
  return items;
}
