import type { Count } from '#domain/base/count.ts';
import { deepEqual, keepIdentity } from '#domain/base/equality.ts';
import type { AccountId, StreamName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type {
  AccountDetail,
  ReportedConsumer,
  ReportedStream,
  ReportedStreamConfig,
  StreamState,
} from '#domain/replies/jsz.ts';
import type { ServerFacts } from './facts.ts';
import { sameState } from './same-state.ts';
import { clearlyLater, compareStamps, isNewer, newestFew, type Stamp } from './stamp.ts';

/** One server's report on one account's streams. A stream that it omits has no replica there. */
export interface StreamListing {
  readonly stamp: Stamp;
  /** Without configuration and consumers, which come in some replies only: see {@link RetainedDetails}. */
  readonly streams: ReadonlyMap<StreamName, ReportedStream>;
}

/** Each stream's `last_seq` in the previous listing, which is enough for a rate. */
export interface StreamPositions {
  readonly stamp: Stamp;
  readonly lastSeq: ReadonlyMap<StreamName, Count>;
  /** The replies before that listing, newest first: see {@link earlierPoll}. */
  readonly older: readonly { readonly stamp: Stamp }[];
}

/** With this many, the replies reach back a second even while advisories start a poll every 250 ms. */
const maxOlderReplies = 4;

/** A stream's latest configuration and consumers, from whichever reply included them. */
interface RetainedDetails {
  readonly config: RetainedValue<ReportedStreamConfig> | null;
  readonly consumers: RetainedValue<readonly ReportedConsumer[]> | null;
  /** The latest consumers that came with their configurations: usually the same object as `consumers`. */
  readonly configured: RetainedValue<readonly ReportedConsumer[]> | null;
}

export interface RetainedValue<T> {
  readonly stamp: Stamp;
  /** The stream's creation time: a recreated stream must not inherit the value. */
  readonly created: ServerMs | null;
  /** The replica's state in the same reply. */
  readonly state: StreamState;
  readonly value: T;
}

export interface AccountListing {
  readonly account: AccountId;
  readonly accountName: string;
  readonly latest: StreamListing;
  readonly previous: StreamPositions | null;
  readonly kept: ReadonlyMap<StreamName, RetainedDetails>;
}

/** Looks up a configuration that another server has reported, so that replicas can share one object. */
export type ConfigPool = (account: AccountId, stream: StreamName) => ReportedStreamConfig | null;

export function insertListing(
  known: AccountListing | undefined,
  stamp: Stamp,
  reported: AccountDetail,
  pool: ConfigPool,
): AccountListing {
  const detail = known ? { ...reported, streams: reported.streams.map((one) => reusing(known.latest, one)) } : reported;
  if (!known) {
    return {
      account: detail.id,
      accountName: detail.name,
      latest: listing(stamp, detail),
      previous: null,
      kept: keepDetails(new Map(), stamp, detail, pool),
    };
  }
  const order = compareStamps(stamp, known.latest.stamp);
  if (order === 0) return known;
  const kept = keepDetails(known.kept, stamp, detail, pool);
  if (order > 0) {
    const latest = listing(stamp, detail);
    const previous = positionsAfter(known.previous, known.latest.stamp, known.latest.streams.values());
    return { account: detail.id, accountName: detail.name, latest, previous, kept: pruned(kept, latest) };
  }
  const previous =
    known.previous === null || isNewer(stamp, known.previous.stamp)
      ? positionsAfter(known.previous, stamp, detail.streams)
      : withOlderReply(known.previous, stamp);
  return previous === known.previous && kept === known.kept ? known : { ...known, previous, kept };
}

/**
 * The server's reply to the poll before its latest. Polls for different purposes can follow each other within
 * milliseconds, as when a new stream's configuration is read at once. Such polls count as one here.
 */
export function earlierPoll(latest: Stamp, previous: StreamPositions): Stamp {
  let earlier = previous.stamp;
  for (const { stamp } of previous.older) if (latest.at - earlier.at < clearlyLater) earlier = stamp;
  return earlier;
}

const none: ReadonlyMap<StreamName, ReportedStream> = new Map();

/** The server's current listing of the account; `null` if it has not been polled. */
export function currentListing(server: ServerFacts, account: AccountId): StreamListing | null {
  const own = server.accounts.get(account);
  const full = server.full[0];
  if (full && isNewer(full.stamp, own?.latest.stamp)) return { stamp: full.stamp, streams: none };
  return own?.latest ?? null;
}

/** The two latest responses that cover the account, newest first, each with whether it listed the stream. */
export function latestResponses(
  server: ServerFacts,
  account: AccountId,
  stream: StreamName,
): readonly { readonly stamp: Stamp; readonly named: boolean }[] {
  const own = server.accounts.get(account);
  const answers = server.full.map(({ stamp }) => ({ stamp, named: false }));
  if (own) answers.unshift({ stamp: own.latest.stamp, named: own.latest.streams.has(stream) });
  if (own?.previous) answers.unshift({ stamp: own.previous.stamp, named: own.previous.lastSeq.has(stream) });
  const distinct = answers.filter(
    (answer, index) => answers.findIndex((other) => compareStamps(other.stamp, answer.stamp) === 0) === index,
  );
  return distinct.sort((a, b) => compareStamps(b.stamp, a.stamp)).slice(0, 2);
}

function listing(stamp: Stamp, detail: AccountDetail): StreamListing {
  return { stamp, streams: new Map(detail.streams.map((stream) => [stream.name, bare(stream)])) };
}

function bare(stream: ReportedStream): ReportedStream {
  return stream.config === null && stream.consumers === null ? stream : withParts(stream, stream, null, null);
}

/** An idle replica keeps its state and group, which rows, balances and the inventory would otherwise each have a copy of. */
function reusing({ streams }: StreamListing, stream: ReportedStream): ReportedStream {
  const known = streams.get(stream.name);
  if (known === undefined) return stream;
  const state = sameState(known.state, stream.state) ? known.state : stream.state;
  // A leader's peers have new ages each time.
  const group =
    known.group?.replicas === stream.group?.replicas ? keepIdentity(known.group, stream.group) : stream.group;
  return withParts(stream, { state, group }, stream.config, stream.consumers);
}

/** Several times as fast as a spread. */
function withParts(
  { name, created, mirror, sources }: ReportedStream,
  { state, group }: Pick<ReportedStream, 'state' | 'group'>,
  config: ReportedStream['config'],
  consumers: ReportedStream['consumers'],
): ReportedStream {
  return { name, created, group, config, state, consumers, mirror, sources };
}

function positionsAfter(
  before: StreamPositions | null,
  stamp: Stamp,
  streams: Iterable<ReportedStream>,
): StreamPositions {
  const lastSeq = new Map<StreamName, Count>();
  for (const stream of streams) lastSeq.set(stream.name, stream.state.lastSeq);
  const older = before === null ? [] : newestFew(before.older, { stamp: before.stamp }, maxOlderReplies);
  return { stamp, lastSeq, older };
}

function withOlderReply(positions: StreamPositions, stamp: Stamp): StreamPositions {
  if (compareStamps(stamp, positions.stamp) === 0) return positions;
  const older = newestFew(positions.older, { stamp }, maxOlderReplies);
  return older === positions.older ? positions : { ...positions, older };
}

export function keepDetails(
  known: ReadonlyMap<StreamName, RetainedDetails>,
  stamp: Stamp,
  detail: AccountDetail,
  pool: ConfigPool,
): ReadonlyMap<StreamName, RetainedDetails> {
  let next: Map<StreamName, RetainedDetails> | null = null;
  for (const stream of detail.streams) {
    if (stream.config === null && stream.consumers === null) continue;
    next ??= new Map(known);
    next.set(stream.name, merged(next.get(stream.name), stamp, stream, pool(detail.id, stream.name)));
  }
  return next ?? known;
}

function merged(
  known: RetainedDetails | undefined,
  stamp: Stamp,
  stream: ReportedStream,
  pooled: ReportedStreamConfig | null,
): RetainedDetails {
  const { created, state } = stream;
  const retained = <T>(value: T | null) => (value === null ? null : { stamp, created, state, value });
  const newer = <T>(old: RetainedValue<T> | null | undefined, fresh: RetainedValue<T> | null) =>
    fresh !== null && isNewer(stamp, old?.stamp) ? fresh : (old ?? null);
  const consumers = retained(stream.consumers);
  return {
    config: newer(known?.config, retained(pooled && deepEqual(pooled, stream.config) ? pooled : stream.config)),
    consumers: newer(known?.consumers, consumers),
    configured: newer(known?.configured, stream.consumers?.some(({ config }) => config) ? consumers : null),
  };
}

/** Bounds memory use. Entries of deleted streams are never read, so it does not matter when they are dropped. */
function pruned(
  kept: ReadonlyMap<StreamName, RetainedDetails>,
  latest: StreamListing,
): ReadonlyMap<StreamName, RetainedDetails> {
  if (kept.size <= 2 * latest.streams.size + 16) return kept;
  return new Map([...kept].filter(([name]) => latest.streams.has(name)));
}
