import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { lagSpans } from './downsample.ts';
import { LagSeriesBuffer } from './series.ts';

/** The memory budget for all series, in bytes. */
export const lagBudget = 24 * 1024 * 1024;

/** The approximate map overhead per stream and per replica, in bytes. */
const entryCost = { stream: 120, copy: 60 } as const;

export interface LagMemoryUsage {
  /** Replicas with a history. */
  readonly kept: number;
  /** Replicas whose history was evicted in favour of worse ones within the last day. */
  readonly dropped: number;
  readonly bytes: number;
  readonly budget: number;
}

/** A series, or when it was last evicted (Unix time in ms). */
type Entry = LagSeriesBuffer | number;
type ReplicaEntries = Map<ServerName, Entry>;

/**
 * Stores the replicas' series within a fixed memory budget. When full, it evicts those with the least lag first and
 * counts them.
 */
export class SeriesStore {
  readonly #budget: number;
  readonly #streams = new Map<StreamKey, ReplicaEntries>();
  #bytes = 0;
  #kept = 0;
  #dropped = 0;
  /** Replicas with less lag than this are not kept. */
  #floor = 0;

  constructor(budget: number) {
    this.#budget = budget;
  }

  get use(): LagMemoryUsage {
    return { kept: this.#kept, dropped: this.#dropped, bytes: this.#bytes, budget: this.#budget };
  }

  /** The share of these streams in {@link use}. */
  useOf(streams: Iterable<StreamKey>): LagMemoryUsage {
    const entries = [...streams].flatMap((stream) => [...(this.#streams.get(stream)?.values() ?? [])]);
    const kept = entries.filter((entry) => typeof entry !== 'number');
    const bytes = kept.reduce((sum, series) => sum + series.bytes, 0);
    return { kept: kept.length, dropped: entries.length - kept.length, bytes, budget: this.#budget };
  }

  /** `null`: evicted; `undefined`: there never was one. */
  get(stream: StreamKey, server: ServerName): LagSeriesBuffer | null | undefined {
    const entry = this.#streams.get(stream)?.get(server);
    return typeof entry === 'number' ? null : entry;
  }

  all(): { readonly stream: StreamKey; readonly server: ServerName; readonly series: LagSeriesBuffer }[] {
    return [...this.#streams].flatMap(([stream, replicas]) =>
      [...replicas].flatMap(([server, entry]) =>
        typeof entry === 'number' ? [] : [{ stream, server, series: entry }],
      ),
    );
  }

  /** Starts a series for a replica that lags by `worth` messages; `null` if there is no room. */
  begin(stream: StreamKey, server: ServerName, worth: number, now: number): LagSeriesBuffer | null {
    if (this.#bytes > 0.75 * this.#budget && worth <= this.#floor) {
      this.#put(stream, server, now);
      this.#makeRoom(now);
      return null;
    }
    const series = new LagSeriesBuffer();
    this.#put(stream, server, series);
    return series;
  }

  /** Appends a value from `at` on, with the current upper bound for an unresponsive replica. May evict other series. */
  append(series: LagSeriesBuffer, at: number, value: number, bound: number, now: number): void {
    const before = series.bytes;
    series.append(at, value);
    series.bound = bound;
    this.#bytes += series.bytes - before;
    this.#makeRoom(now);
  }

  /** Removes the stream's replicas for which `keeps` returns false. */
  keepOnly(stream: StreamKey, keeps: (server: ServerName, entry: Entry) => boolean): void {
    const replicas = this.#streams.get(stream);
    if (!replicas) return;
    for (const [server, entry] of replicas) if (!keeps(server, entry)) this.#remove(replicas, server, entry);
    if (replicas.size > 0) return;
    this.#streams.delete(stream);
    this.#bytes -= entryCost.stream;
  }

  /** Removes entries that ended more than a day ago, and deleted streams. */
  sweep(now: number, exists: (stream: StreamKey) => boolean): void {
    for (const stream of this.#streams.keys()) {
      const isThere = exists(stream);
      this.keepOnly(stream, (_, entry) => isThere && !this.#isOver(entry, now));
    }
    if (this.#bytes < 0.5 * this.#budget) this.#floor = 0;
  }

  #isOver(entry: Entry, now: number): boolean {
    if (typeof entry === 'number') return entry <= now - lagSpans.kept;
    const before = entry.bytes;
    entry.tidy(now);
    this.#bytes += entry.bytes - before;
    return entry.last === 0 && entry.lastAt <= now - lagSpans.kept;
  }

  /** Evicts the series with the least lag, a tenth of the budget at a time. */
  #makeRoom(now: number): void {
    if (this.#bytes <= this.#budget) return;
    for (const { stream, server, series } of this.all().sort((a, b) => a.series.score - b.series.score)) {
      if (this.#bytes <= 0.9 * this.#budget) break;
      this.#floor = Math.max(this.#floor, series.score);
      this.#put(stream, server, now);
    }
  }

  #put(stream: StreamKey, server: ServerName, entry: Entry): void {
    let replicas = this.#streams.get(stream);
    if (!replicas) {
      replicas = new Map<ServerName, Entry>();
      this.#streams.set(stream, replicas);
      this.#bytes += entryCost.stream;
    }
    const old = replicas.get(server);
    if (old !== undefined) this.#count(old, -1);
    replicas.set(server, entry);
    this.#count(entry, 1);
  }

  #remove(replicas: ReplicaEntries, server: ServerName, entry: Entry): void {
    replicas.delete(server);
    this.#count(entry, -1);
  }

  #count(entry: Entry, sign: 1 | -1): void {
    this.#bytes += sign * (entryCost.copy + (typeof entry === 'number' ? 0 : entry.bytes));
    if (typeof entry === 'number') this.#dropped += sign;
    else this.#kept += sign;
  }
}
