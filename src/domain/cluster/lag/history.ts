import { approximate } from '../../base/count';
import type { ServerName, StreamKey } from '../../base/ids';
import { localMs, type DurationMs, type LocalMs } from '../../base/time';
import { blocksIn } from '../assembly/assemble';
import { blockKey, type BlockKey } from '../inventory/inventory';
import type { ClusterModel, ReplicaModel, StreamModel } from '../model/cluster-model';
import { maxReplySpread } from '../raft/replica-status';
import type { StoreStatus } from '../raft/store-status';
import { BlindPeriods } from './blind-periods';
import { gap } from './downsample';
import type { LagSeriesBuffer } from './series';
import { lagBudget, SeriesStore, type LagMemoryUsage } from './store';

/** A model comes at least once a second: a longer pause means that this program did not run. */
const pause: DurationMs = 10_000;
/** Copies are asked for every 5 to 30 s, but not for a hidden page: after that long nothing is known (ms). */
const maxPollGap: DurationMs = 60_000;
/** How often what is over is cleared away (ms). */
const sweepEvery: DurationMs = 60_000;
/** So long the first round on an account may take (ms): what it tells counts from its first word on. */
const settling: DurationMs = 10_000;

type LagStreamRows = ReadonlyMap<unknown, StreamModel>;

/**
 * How far copies were behind, of a whole cluster, within a fixed memory. Sparse: a copy that was complete for as long as
 * this console looks has no entry.
 */
export class LagHistory {
  readonly #series: SeriesStore;
  readonly #blind = new BlindPeriods();
  #blocks: ReadonlyMap<BlockKey, { readonly rows: LagStreamRows }> = new Map();
  /** When each account was first heard of. */
  readonly #firstSeenAt = new Map<BlockKey, LocalMs>();
  #startedAt: LocalMs | null = null;
  #now: LocalMs | null = null;
  #sweptAt = Number.NEGATIVE_INFINITY;

  constructor(budget: number = lagBudget) {
    this.#series = new SeriesStore(budget);
  }

  /** Since when this console looks; `null` before the first picture. */
  get startedAt(): LocalMs | null {
    return this.#startedAt;
  }

  get blind(): BlindPeriods {
    return this.#blind;
  }

  get use(): LagMemoryUsage {
    return this.#series.use;
  }

  /** The history of a copy; `null`: dropped; `undefined`: it was complete since {@link firstSeenAt}, or never known. */
  of(stream: StreamKey, server: ServerName): LagSeriesBuffer | null | undefined {
    return this.#series.get(stream, server);
  }

  /** Since when the account of a stream is known; `null` before. */
  firstSeenAt({ domain, account }: StreamModel): LocalMs | null {
    return this.#firstSeenAt.get(blockKey(domain, account)) ?? null;
  }

  /** Takes note of what changed since the last model. */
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
    if (polledAt !== null && model.now - polledAt > maxPollGap) {
      this.#blind.begin(polledAt);
      return;
    }
    this.#blind.end(model.now);
    this.#compareAll(model);
    if (model.now - this.#sweptAt < sweepEvery) return;
    this.#sweptAt = model.now;
    this.#blind.forget(model.now);
    this.#series.sweep(model.now, (stream) => model.streams.has(stream));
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
    this.#blocks = blocks;
  }

  #compare(rows: LagStreamRows, known: LagStreamRows | undefined, firstSeenAt: LocalMs, now: LocalMs): void {
    for (const [name, row] of rows) {
      const before = known?.get(name);
      if (row === before) continue;
      this.#series.keepOnly(row.key, (server) => row.replicas.some((replica) => replica.server === server));
      if (row.replicas.length < 2) continue;
      const leaderAsOf = row.replicas.find(({ store }) => store.kind === 'leader')?.asOf ?? null;
      for (const replica of row.replicas) {
        const wasKnown = isKnownIn(before, replica);
        // One that nobody has told of yet goes on being not known.
        const point = lagPointOf(replica, leaderAsOf, now) ?? (wasKnown ? null : { at: now, value: gap, bound: 0 });
        if (replica.server !== null && point) this.#note(row.key, replica.server, point, wasKnown, firstSeenAt, now);
      }
    }
    for (const [name, { key }] of known ?? []) if (!rows.has(name)) this.#series.keepOnly(key, () => false);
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
    const known = this.#series.get(stream, server);
    if (known) {
      this.#series.append(known, at, value, bound, now);
      return;
    }
    // Not known, and never was: nothing begins here. Complete all the time: nothing to keep.
    if (value === (wasKnown ? 0 : gap)) return;
    if (value === 0 && (known === null || now - firstSeenAt <= settling)) return;
    const series = this.#series.begin(stream, server, Math.max(value, bound), now);
    if (!series) return;
    if (wasKnown && known === undefined) this.#series.append(series, Math.min(firstSeenAt, at - 1), 0, 0, now);
    this.#series.append(series, at, value, bound, now);
  }
}

/** When the latest round ended that asks where copies are; `null`: there was none. */
function lastPolledAt({ rounds }: ClusterModel): LocalMs | null {
  let latest: LocalMs | null = null;
  for (const request of ['placement', 'account', 'configuration'] as const) {
    const endedAt = rounds.get(request)?.endedAt;
    if (endedAt !== undefined && (latest === null || endedAt > latest)) latest = endedAt;
  }
  return latest;
}

/** Messages behind; {@link gap} where that is not known. A bound is no value. */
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

/** How far a copy is behind from a moment on; {@link gap}: not known, of a silent copy with the bound that is known now. */
interface LagPoint {
  readonly at: LocalMs;
  readonly value: number;
  readonly bound: number;
}

/** `null`: its reply, or that of its leader, is still on its way. */
function lagPointOf(
  { presence, store, asOf }: ReplicaModel,
  leaderAsOf: LocalMs | null,
  now: LocalMs,
): LagPoint | null {
  const value = lagValueOf(store);
  const bound = store.kind === 'atMost' ? approximate(store.messages) : 0;
  // Silence begins right after the last word.
  if (presence.kind === 'silent') return { at: localMs(presence.since + 1), value, bound };
  if (asOf === null) return { at: now, value, bound };
  const apart = leaderAsOf === null ? 0 : leaderAsOf - asOf;
  // As silent as to its streams.
  if (value === gap) return { at: apart > maxReplySpread ? localMs(asOf + 1) : now, value, bound };
  return Math.abs(apart) > maxReplySpread ? null : { at: asOf < now ? asOf : now, value, bound };
}

/** Of a copy without a history: then it was complete ever since. */
function isKnownIn(before: StreamModel | undefined, { server }: ReplicaModel): boolean {
  const last = before?.replicas.find((other) => other.server === server);
  return last !== undefined && lagValueOf(last.store) !== gap;
}
