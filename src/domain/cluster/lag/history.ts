import { approximate } from '#domain/base/count.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { blocksIn } from '#domain/cluster/assembly/assemble.ts';
import { blockKey, type BlockKey } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { maxAgeOf } from '#domain/cluster/model/poll-age.ts';
import { maxReplySpread } from '#domain/cluster/raft/replica-status.ts';
import type { StoreStatus } from '#domain/cluster/raft/store-status.ts';
import { BlindPeriods, type BlindPeriod } from './blind-periods.ts';
import { gap } from './downsample.ts';
import type { LagSeriesBuffer } from './series.ts';
import { lagBudget, SeriesStore, type LagMemoryUsage } from './store.ts';

/** A model arrives at least once a second, so a longer pause means that Conclave was not running. */
const pause: DurationMs = 10_000;
/** Replicas are polled every 5 to 30 s, but not while the page is hidden. After this long (ms) their lag is unknown. */
const maxPollGap: DurationMs = 60_000;
/** How often expired data is removed (ms). */
const sweepEvery: DurationMs = 60_000;
/** How long an account's first poll may take (ms). Its results count from its first report. */
const settling: DurationMs = 10_000;

type LagStreamRows = ReadonlyMap<unknown, StreamModel>;

/** A stream's replicas that had no series in an earlier run, because they were in sync for all of this time. */
export interface InSyncReplicas {
  readonly servers: readonly ServerName[];
  readonly since: LocalMs;
  readonly until: LocalMs;
}

/**
 * The lag history of all replicas in a cluster, within a fixed memory budget. Sparse: a replica that has always been in
 * sync has no entry.
 */
export class LagHistory {
  readonly store: SeriesStore;
  readonly #blind = new BlindPeriods();
  #blocks: ReadonlyMap<BlockKey, { readonly rows: LagStreamRows }> = new Map();
  /** When each account was first seen. */
  readonly #firstSeenAt = new Map<BlockKey, LocalMs>();
  #inSyncEarlier: ReadonlyMap<StreamKey, InSyncReplicas> = new Map();
  #startedAt: LocalMs | null = null;
  #now: LocalMs | null = null;
  #sweptAt = Number.NEGATIVE_INFINITY;

  constructor(budget: number = lagBudget) {
    this.store = new SeriesStore(budget);
  }

  /** When recording started; `null` before the first model. */
  get startedAt(): LocalMs | null {
    return this.#startedAt;
  }

  get blind(): BlindPeriods {
    return this.#blind;
  }

  get use(): LagMemoryUsage {
    return this.store.use;
  }

  /** The history of a copy; `null`: dropped; `undefined`: it was complete since {@link inSyncSince}, or never known. */
  of(stream: StreamKey, server: ServerName): LagSeriesBuffer | null | undefined {
    return this.store.get(stream, server);
  }

  /** Since when a replica without a series has been watched; `null` if its account has not been seen. */
  inSyncSince({ key, domain, account }: StreamModel, server: ServerName): LocalMs | null {
    return this.#earlier(key, server)?.since ?? this.#firstSeenAt.get(blockKey(domain, account)) ?? null;
  }

  /** The streams as they were last recorded. */
  streams(): readonly StreamModel[] {
    return [...this.#blocks.values()].flatMap(({ rows }) => [...rows.values()]);
  }

  /** Continues an earlier run, whose series are in the store. */
  resume(
    startedAt: LocalMs,
    blind: readonly BlindPeriod[],
    inSync: ReadonlyMap<StreamKey, InSyncReplicas>,
    now: LocalMs,
  ): void {
    this.#startedAt = startedAt;
    this.#blind.prepend(blind);
    this.#inSyncEarlier = inSync;
    // A sweep would take streams that have not been read yet for deleted.
    this.#sweptAt = now;
  }

  /** Records the changes since the last model. */
  observe(model: ClusterModel): void {
    const before = this.#now;
    this.#now = model.now;
    if (model.link !== 'live') {
      if (this.#startedAt !== null) this.#blind.begin(before ?? model.now);
      return;
    }
    this.#startedAt ??= model.now;
    if (before !== null && model.now - before > pause) this.#blind.begin(before);
    const polledAt = lastPolledAt(model);
    if (polledAt !== null && model.now - polledAt > Math.max(maxPollGap, maxAgeOf(model.periods.streams))) {
      this.#blind.begin(polledAt);
      return;
    }
    this.#blind.end(model.now);
    this.#compareAll(model);
    if (model.now - this.#sweptAt < sweepEvery) return;
    this.#sweptAt = model.now;
    this.#blind.forget(model.now);
    this.store.sweep(model.now, (stream) => model.streams.has(stream));
  }

  #earlier(stream: StreamKey, server: ServerName): InSyncReplicas | undefined {
    const earlier = this.#inSyncEarlier.get(stream);
    return earlier?.servers.includes(server) ? earlier : undefined;
  }

  #compareAll(model: ClusterModel): void {
    const blocks = blocksIn(model);
    for (const [key, { rows }] of blocks) {
      const known: LagStreamRows | undefined = this.#blocks.get(key)?.rows;
      if (rows === known) continue;
      const firstSeenAt = this.#firstSeenAt.get(key) ?? model.now;
      this.#firstSeenAt.set(key, firstSeenAt);
      this.#compare(rows, known, firstSeenAt, model.now);
    }
    for (const key of this.#firstSeenAt.keys()) if (!blocks.has(key)) this.#firstSeenAt.delete(key);
    this.#blocks = blocks;
  }

  #compare(rows: LagStreamRows, known: LagStreamRows | undefined, firstSeenAt: LocalMs, now: LocalMs): void {
    for (const [name, row] of rows) {
      const before = known?.get(name);
      if (row === before) continue;
      this.store.keepOnly(row.key, (server) => row.replicas.some((replica) => replica.server === server));
      if (row.replicas.length < 2) continue;
      const leaderAsOf = row.replicas.find(({ store }) => store.kind === 'leader')?.asOf ?? null;
      for (const replica of row.replicas) {
        const wasKnown = isKnownIn(before, replica);
        // A replica that has not been reported yet stays unknown.
        const point = lagPointOf(replica, leaderAsOf, now) ?? (wasKnown ? null : { at: now, value: gap, bound: 0 });
        if (replica.server !== null && point) this.#note(row.key, replica.server, point, wasKnown, firstSeenAt, now);
      }
    }
    for (const [name, { key }] of known ?? []) if (!rows.has(name)) this.store.keepOnly(key, () => false);
  }

  #note(
    stream: StreamKey,
    server: ServerName,
    point: LagPoint,
    wasKnown: boolean,
    firstSeenAt: LocalMs,
    now: LocalMs,
  ): void {
    const { at, value, bound } = point;
    const known = this.store.get(stream, server);
    if (known) {
      this.store.append(known, at, value, bound, now);
      return;
    }
    // Start no series for a replica that has always been unknown, or always in sync.
    if (value === (wasKnown ? 0 : gap)) return;
    if (value === 0 && (known === null || now - firstSeenAt <= settling)) return;
    const series = this.store.begin(stream, server, Math.max(value, bound), now);
    if (!series) return;
    const earlier = known === undefined ? this.#earlier(stream, server) : undefined;
    if (earlier) this.store.append(series, earlier.since, 0, 0, now);
    if (earlier && !wasKnown) this.store.append(series, earlier.until, gap, 0, now);
    if (wasKnown && known === undefined) this.store.append(series, Math.min(firstSeenAt, at - 1), 0, 0, now);
    this.store.append(series, at, value, bound, now);
  }
}

/** When the latest poll of replica positions ended; `null` if there was none. */
function lastPolledAt({ rounds }: ClusterModel): LocalMs | null {
  let latest: LocalMs | null = null;
  for (const request of ['placement', 'account', 'configuration'] as const) {
    const endedAt = rounds.get(request)?.endedAt;
    if (endedAt !== undefined && (latest === null || endedAt > latest)) latest = endedAt;
  }
  return latest;
}

/** The lag in messages, or {@link gap} if unknown. An upper bound counts as unknown. */
export function lagValueOf(store: StoreStatus): number {
  switch (store.kind) {
    case 'leader':
    case 'complete':
      return 0;
    case 'behind':
      return approximate(store.messages);
    case 'atMost':
    case 'unknown':
      return gap;
  }
}

/**
 * A replica's lag from a given time on. {@link gap}: unknown; for an unresponsive replica, `bound` is the current upper
 * bound.
 */
interface LagPoint {
  readonly at: LocalMs;
  readonly value: number;
  readonly bound: number;
}

/** Returns `null` while the replica's or its leader's reply is still in flight. */
function lagPointOf(
  { presence, store, asOf }: ReplicaModel,
  leaderAsOf: LocalMs | null,
  now: LocalMs,
): LagPoint | null {
  const value = lagValueOf(store);
  const bound = store.kind === 'atMost' ? approximate(store.messages) : 0;
  // The gap starts right after the last report.
  if (presence.kind === 'silent') return { at: localMs(presence.since + 1), value, bound };
  if (asOf === null) return { at: now, value, bound };
  const apart = leaderAsOf === null ? 0 : leaderAsOf - asOf;
  // The server has stopped reporting its streams: treat it as not responding.
  if (value === gap) return { at: apart > maxReplySpread ? localMs(asOf + 1) : now, value, bound };
  return Math.abs(apart) > maxReplySpread ? null : { at: asOf < now ? asOf : now, value, bound };
}

/** For a replica without a history, this means that it has always been in sync. */
function isKnownIn(before: StreamModel | undefined, { server }: ReplicaModel): boolean {
  const last = before?.replicas.find((other) => other.server === server);
  return last !== undefined && lagValueOf(last.store) !== gap;
}
