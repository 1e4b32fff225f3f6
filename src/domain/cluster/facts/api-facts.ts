import { approximate, subtract } from '#domain/base/count.ts';
import type { ConsumerName, ServerName, StreamName } from '#domain/base/ids.ts';
import { serverMs, type LocalMs } from '#domain/base/time.ts';
import type { ReportedConsumer, ReportedStream } from '#domain/replies/jsz.ts';
import type { ApiReport, ListedAccount, ListedItem, ListingTimes } from '#domain/replies/listed.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { GroupFacts } from '#domain/replies/raft.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import { withSightings, type PeerSightings } from './peer-sightings.ts';
import { unknownProcess, type Stamp } from './stamp.ts';

/** What an account's JetStream API has said, for a user who has no other source. */
export interface ApiFacts {
  readonly account: ListedAccount;
  readonly streams: ReadonlyMap<StreamName, ListedStream>;
  readonly sightings: PeerSightings;
  /** When the latest finished pass over the list began, and the latest that succeeded. */
  readonly triedAt: LocalMs | null;
  readonly listedAt: LocalMs | null;
  readonly failure: { readonly since: LocalMs; readonly reason: string } | null;
}

/** A stream or consumer of that account. */
export interface ListedAsset<Detail> {
  /** When the request was sent that last mentioned it. */
  readonly askedAt: LocalMs;
  /** The latest. It outlasts the asset's going missing. */
  readonly report: { readonly detail: Detail; readonly stamp: Stamp } | null;
  readonly missing: {
    readonly since: LocalMs;
    readonly holders: readonly ServerName[];
    readonly offline: string | null;
  } | null;
}

export interface ListedStream extends ListedAsset<ReportedStream> {
  /** Kept until the next list, so that a slower reply does not bring it back. */
  readonly isGone: boolean;
  /** Messages stored per second between the last two reports. */
  readonly rate: number | null;
  /** `null` until they are read. */
  readonly consumers: {
    readonly askedAt: LocalMs;
    readonly items: ReadonlyMap<ConsumerName, ListedAsset<ReportedConsumer>>;
    /** Counted, but on no page so far. */
    readonly unnamed?: number;
    readonly isDenied?: true;
  } | null;
}

export type ServerInfos = ReadonlyMap<ServerName, { readonly info: ServerInfo | null }>;

interface KnownFacts {
  readonly api: ApiFacts | null;
  readonly servers: ServerInfos;
  readonly link: { readonly state: ConnectionState };
}

/** Of two replies about one asset, that to the later request wins. */
export function foldApi({ api, servers, link }: KnownFacts, report: ApiReport): ApiFacts | null {
  if (report.what === 'account') {
    const { account } = report;
    return { account, streams: new Map(), sightings: new Map(), triedAt: null, listedAt: null, failure: null };
  }
  if (api === null) return null;
  // Without a connection, a failure says nothing of the API.
  if (report.what === 'end') return report.failure !== null && link.state !== 'live' ? api : withEnd(api, report);
  const streams = new Map(api.streams);
  if (report.what === 'streams') {
    for (const [name, item] of report.items) streams.set(name, nextStream(streams.get(name), item, report, servers));
    return { ...api, streams, sightings: withSightings(api.sightings, report.items.values(), report.askedAt) };
  }
  if (report.what === 'denied') {
    const stream = streams.get(report.stream);
    const consumers = { askedAt: report.askedAt, items: new Map(), isDenied: true } as const;
    return stream ? { ...api, streams: streams.set(report.stream, { ...stream, consumers }) } : api;
  }
  for (const [name, listed] of report.streams) {
    const stream = streams.get(name);
    if (!stream || (stream.consumers && stream.consumers.askedAt > report.askedAt)) continue;
    const items = new Map(
      [...listed].map(([own, item]) => [own, nextAsset(stream.consumers?.items.get(own), item, report, servers)]),
    );
    const unnamed = fillUp(items, report.totals?.get(name) ?? 0, stream.consumers?.items);
    streams.set(name, { ...stream, consumers: { askedAt: report.askedAt, items, unnamed } });
  }
  return { ...api, streams };
}

type ListedConsumerMap = Map<ConsumerName, ListedAsset<ReportedConsumer>>;

/** Keeps as many known consumers as the pages have missed, the most recently seen. Returns how many are still lacking. */
function fillUp(
  items: ListedConsumerMap,
  total: number,
  known: Iterable<[ConsumerName, ListedAsset<ReportedConsumer>]> = [],
): number {
  if (items.size >= total) return 0;
  const missed = [...known].filter(([name]) => !items.has(name)).sort(([, a], [, b]) => b.askedAt - a.askedAt);
  for (const [name, item] of missed.slice(0, total - items.size)) items.set(name, item);
  return total - items.size;
}

/** A deletion between two pages shifts a stream out of both, so with several pages it must be absent twice. */
function withEnd(api: ApiFacts, { askedAt, pages, failure }: ApiReport & { what: 'end' }): ApiFacts {
  if (api.triedAt !== null && askedAt < api.triedAt) return api;
  if (failure !== null)
    return { ...api, triedAt: askedAt, failure: { since: api.failure?.since ?? askedAt, reason: failure } };
  const from = pages > 1 ? (api.listedAt ?? askedAt) : askedAt;
  const streams = new Map([...api.streams].filter(([, stream]) => stream.askedAt >= from));
  return { ...api, streams, triedAt: askedAt, listedAt: askedAt, failure: null };
}

function nextStream(
  known: ListedStream | undefined,
  item: ListedItem<ReportedStream>,
  times: ListingTimes,
  servers: ServerInfos,
): ListedStream {
  if (known && known.askedAt > times.askedAt) return known;
  const next = nextAsset(known, item, times, servers);
  const [before, now] = [known?.report, next.report];
  const isSame = before?.detail.created === now?.detail.created;
  const hasNone = item.kind === 'reported' && item.detail.state.consumers === 0;
  const isOutdated = !isSame || (hasNone && (known?.consumers?.askedAt ?? 0) < times.askedAt);
  const seconds = before && now ? (now.stamp.at - before.stamp.at) / 1000 : 0;
  return {
    ...next,
    isGone: item.kind === 'gone',
    rate:
      before && now && seconds >= 1
        ? approximate(subtract(now.detail.state.lastSeq, before.detail.state.lastSeq)) / seconds
        : (known?.rate ?? null),
    consumers: isOutdated ? null : (known?.consumers ?? null),
  };
}

export function nextAsset<Detail extends { readonly group: GroupFacts | null }>(
  known: ListedAsset<Detail> | undefined,
  item: ListedItem<Detail>,
  { askedAt, at }: ListingTimes,
  servers: ServerInfos,
): ListedAsset<Detail> {
  if (item.kind === 'gone') return { askedAt, report: null, missing: null };
  if (item.kind === 'missing') {
    const missing = { since: known?.missing?.since ?? askedAt, holders: item.holders, offline: item.offline };
    return { askedAt, report: known?.report ?? null, missing };
  }
  const { detail, time } = item;
  const leader = detail.group?.leader;
  const id = (leader && servers.get(leader)?.info?.id) ?? unknownProcess;
  // Leaders answer at once. It is the list that waits for those that do not.
  const sentAt = at - askedAt > 1000 ? askedAt : at;
  const stamp = { id, time: time ?? serverMs(sentAt), seq: 0, at: sentAt };
  return { askedAt, report: { detail, stamp }, missing: null };
}
