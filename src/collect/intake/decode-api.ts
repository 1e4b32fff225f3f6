import type { ConsumerName, ServerName, StreamName } from '../../domain/base/ids';
import type { ReportedConsumer } from '../../domain/replies/jsz';
import type { ApiReport, ListedItem, ListedItems, ListingTimes } from '../../domain/replies/listed';
import type { GroupFacts } from '../../domain/replies/raft';
import { ok } from '../../lib/result';
import type { Decoded } from '../../wire/decoded';
import { listedConsumers, listedStreamInfo, listedStreams } from '../../wire/listed';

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
  const streams = new Map<StreamName, ListedItems<ConsumerName, ReportedConsumer>>();
  for (const { stream, payload } of entry.replies) {
    const page = listedConsumers.read(payload);
    if (!page.ok) return page;
    streams.set(stream, new Map([...(streams.get(stream) ?? []), ...onHost(page.value, host)]));
  }
  return ok({ what: 'consumers', askedAt, at, streams });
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
