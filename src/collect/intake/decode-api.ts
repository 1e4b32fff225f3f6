import type { ConsumerName, ServerName, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import type { ApiReport, ListedItem, ListingTimes } from '#domain/replies/listed.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { GroupFacts } from '#domain/replies/raft.ts';
import { ok } from '#lib/result.ts';
import type { Decoded } from '#wire/decoded.ts';
import { listedConsumerInfo, listedConsumers, listedStreamInfo, listedStreams } from '#wire/listed.ts';

/** Raw replies of an account's API. `host`: the server of assets that name none, as on a standalone server. */
export type ApiEntry =
  | Extract<ApiReport, { readonly what: 'account' | 'denied' | 'end' }>
  | (ListingTimes & { readonly host: ServerName } & (
        | { readonly what: 'page'; readonly payload: Uint8Array }
        | { readonly what: 'infos' | 'consumers'; readonly replies: readonly StreamReply[] }
      ));

/** A stream's `STREAM.INFO`, or one page of its `CONSUMER.LIST`. */
export interface StreamReply {
  readonly stream: StreamName;
  readonly payload: Uint8Array;
}

type ConsumerItems = Map<ConsumerName, ListedItem<ReportedConsumer>>;

export function decodeApi(entry: ApiEntry): Decoded<ApiReport> {
  if (!('host' in entry)) return ok(entry);
  const { askedAt, at, host } = entry;
  if (entry.what === 'page') {
    const page = listedStreams.read(entry.payload);
    return page.ok ? ok({ what: 'streams', askedAt, at, items: new Map(onHost(page.value, host)) }) : page;
  }
  if (entry.what === 'infos') {
    const items = entry.replies.flatMap(({ stream, payload }) => {
      const item = listedStreamInfo(payload);
      return item === null ? [] : [[stream, item] as const];
    });
    return ok({ what: 'streams', askedAt, at, items: new Map(onHost(items, host)) });
  }
  const streams = new Map<StreamName, ConsumerItems>();
  const totals = new Map<StreamName, number>();
  for (const { stream, payload } of entry.replies) {
    const page = listedConsumers.read(payload);
    if (!page.ok) return page;
    const items = streams.get(stream) ?? new Map<ConsumerName, ListedItem<ReportedConsumer>>();
    for (const [name, item] of onHost(page.value.items, host)) items.set(name, item);
    totals.set(stream, Math.max(page.value.total, totals.get(stream) ?? 0));
    streams.set(stream, items);
  }
  return ok({ what: 'consumers', askedAt, at, streams, totals });
}

/** One consumer's `CONSUMER.INFO` or, without a consumer, all pages of its stream's `CONSUMER.LIST`. */
export interface LookupEntry extends ListingTimes {
  readonly stream: StreamKey;
  readonly host: ServerName;
  readonly consumer: ConsumerName | null;
  readonly pages: readonly Uint8Array[];
}

export function decodeLookup({
  askedAt,
  at,
  stream,
  host,
  consumer,
  pages,
}: LookupEntry): Decoded<readonly Observation[]> {
  const items: ConsumerItems = new Map();
  let total = 0;
  for (const payload of pages) {
    if (consumer === null) {
      const page = listedConsumers.read(payload);
      if (!page.ok) return page;
      for (const [name, item] of page.value.items) items.set(name, item);
      total = Math.max(total, page.value.total);
    } else {
      const item = listedConsumerInfo(payload);
      if (item === null) return ok([]);
      items.set(consumer, item);
    }
  }
  const isAll = consumer === null && items.size >= total;
  return ok([{ kind: 'lookup', askedAt, at, stream, items: new Map(onHost(items, host)), isAll }]);
}

function onHost<Name, Detail extends { readonly group: GroupFacts | null }>(
  items: Iterable<readonly [Name, ListedItem<Detail>]>,
  host: ServerName,
): readonly (readonly [Name, ListedItem<Detail>])[] {
  const group = { cluster: null, leader: host, replicas: [], raftGroup: null, leaderSince: null, desired: null };
  return [...items].map(([name, item]) => [
    name,
    item.kind === 'reported' && item.detail.group === null ? { ...item, detail: { ...item.detail, group } } : item,
  ]);
}
