import type { Commands } from '#commands/create-commands.ts';
import { add, approximate, max } from '#domain/base/count.ts';
import type { ConsumerKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { maxAgeOf } from '#domain/cluster/model/poll-age.ts';
import { BehindBook, hasWork, upToDate, type Behind } from '#domain/cluster/trends/behind.ts';
import { oldestUnfinished, type FindMessage, type StoredBetween } from '#domain/messages/reading/oldest-unfinished.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { withTimeout } from '#lib/waiting.ts';
import type { ModuleContext } from '#engine/session/module.ts';

const maxBacklogs = 100;
/** A round ends after so many ms or bytes, so that the next can turn to what has come on screen. */
const roundLimit = { time: 1000, bytes: 1024 * 1024 } as const;
/** Those on screen are read as if they had waited this much longer. */
const headStart: DurationMs = 30_000;
/** What handling a request is taken to be worth. */
const requestBytes = 4096;
const maxFilters = 16;

/**
 * A server counts a read that finds nothing as an API error, and publishes an advisory. Reads that are likely to end so
 * are left out beyond one such error in `every` ms, after a burst of `burst` ms.
 */
const misses = { every: 6000, burst: 30_000 } as const;

/** A stream is left alone for this long after a failed read. The servers log each denial (ms). */
const pauses = { denied: 3_600_000, silent: 300_000, other: 15_000 } as const;
/** The other consumers wait for a read no longer than this (ms). */
const patience: DurationMs = 3000;

interface Report {
  readonly row: ConsumerModel;
  readonly stream: StreamModel;
  readonly stamp: Stamp;
  readonly isPassing?: boolean;
}

interface Reading extends Report {
  readonly stored: StoredBetween | null;
  /** The most at this ack floor. A late ack of a message that was given up lowers the count, and leaves the floor. */
  readonly redelivered: ConsumerModel['redelivered'];
}

export interface BehindPollDeps extends Pick<ModuleContext, 'clock' | 'collector' | 'model' | 'request'> {
  /** `null`: this engine or this user reads no messages. */
  readonly reader: () => Promise<Pick<Commands, 'nextMessageHead'> | null>;
}

/** Reads how far behind consumers are, once for each of their reports. Only the time of a message is kept. */
export class BehindPoll {
  readonly book = new BehindBook();
  readonly #readings = new Map<ConsumerKey, Reading>();
  /** Streams and accounts, each with the end of its pause. */
  readonly #paused = new Map<string, number>();
  #missesPaidAt = 0;
  #bytes = 0;
  #waits: DurationMs[] = [];

  constructor(private readonly deps: BehindPollDeps) {}

  /**
   * Resolves with what the round has cost.
   *
   * @param withLargest whether the largest backlogs are wanted too
   */
  async round(shown: ReadonlySet<string>, withLargest: boolean): Promise<DurationMs> {
    const { clock, collector, model } = this.deps;
    const startedAt = clock.now();
    [this.#bytes, this.#waits] = [0, []];
    for (const [key, until] of this.#paused) if (until < startedAt) this.#paused.delete(key);
    const wanted = this.#wanted(shown, withLargest);
    for (const [key, { row, stamp }] of this.#readings) {
      const isGone = wanted.get(key)?.row.created !== row.created;
      if (isGone || startedAt - stamp.at > maxAgeOf(model().periods.consumers)) this.book.set(row, null);
      if (isGone) this.#readings.delete(key);
    }
    const turnOf = ({ row: { key } }: Report) =>
      (this.#readings.get(key)?.stamp.at ?? 0) - (shown.has(key) ? headStart : 0);
    const due = [...wanted.values()].filter(({ row, stamp }) => this.#readings.get(row.key)?.stamp.at !== stamp.at);
    for (const report of due.sort((a, b) => turnOf(a) - turnOf(b))) {
      if (Math.abs(clock.now() - startedAt) > roundLimit.time || this.#bytes > roundLimit.bytes) break;
      await this.#read(report);
    }
    // The fastest reply stands for the round trip, which is no work for the servers.
    const fastest = Math.min(...this.#waits);
    return collector.budget.costOf(
      this.#bytes,
      this.#waits.reduce((sum, wait) => sum + wait - fastest, 0),
    );
  }

  #wanted(shown: ReadonlySet<string>, withLargest: boolean): ReadonlyMap<ConsumerKey, Report> {
    const { collector, model, request } = this.deps;
    const { link, streams, consumersByStream } = model();
    const wanted = new Map<ConsumerKey, Report>();
    const working: Report[] = [];
    for (const [key, { rows, sources }] of link === 'live' ? consumersByStream : []) {
      const stream = streams.get(key);
      if (stream?.group.leadership.kind !== 'led' || collector.apiRoute(stream.account, stream.domain) === null)
        continue;
      rows.forEach((row, index) => {
        const stamp = sources[index]?.stamp;
        if (stamp === undefined || row.pending === null || row.config === null) return;
        if (thresholdFor(request.thresholds ?? {}, 'behind-critical', row.config, stream.config) > 0)
          wanted.set(row.key, { row, stream, stamp });
        else if (shown.has(row.key)) wanted.set(row.key, { row, stream, stamp, isPassing: true });
        if (withLargest && hasWork(row)) working.push({ row, stream, stamp });
      });
    }
    const sizeOf = ({ row }: Report) => approximate(row.pending ?? 0) + approximate(row.ackPending);
    for (const one of working.sort((a, b) => sizeOf(b) - sizeOf(a)).slice(0, maxBacklogs)) wanted.set(one.row.key, one);
    return wanted;
  }

  async #read(report: Report): Promise<void> {
    const { row, stream, stamp, isPassing = false } = report;
    const last = this.#readings.get(row.key);
    const mayMiss = this.#missesPaidAt - this.deps.clock.now() < misses.burst;
    const keptUp = last?.row.pending === 0 && row.ackFloor.streamSeq >= last.row.delivered.streamSeq;
    const floor = row.ackFloor.streamSeq;
    const redelivered = max(row.redelivered, last?.row.ackFloor.streamSeq === floor ? last.redelivered : 0);
    const mayLackAny = stream.state?.deleted !== 0 || stream.state.firstSeq > add(floor, 1);
    let stored: StoredBetween | null = null;
    let behind: Behind | null = null;
    if (!hasWork(row)) behind = upToDate;
    else if (last?.stored && last.row === row && last.stream.state === stream.state) ({ stored } = last);
    // Where acks remove messages, those of a prompt consumer are gone before they are read.
    else if (mayMiss || stream.config?.retention === 'limits' || (last ? !keptUp : row.pending !== 0))
      stored = await oldestUnfinished(
        { ...row, redelivered },
        this.#finder(stream),
        mayMiss ? maxFilters : 0,
        mayLackAny,
      );
    else if (keptUp) behind = { least: 0, most: stamp.at - last.stamp.at };
    if (stored !== null) {
      const now = streamTimeOf(report);
      const { earliest, latest } = stored;
      behind = { least: Math.max(0, now - latest), most: earliest === null ? null : Math.max(0, now - earliest) };
    }
    this.#readings.set(row.key, { ...report, stored, redelivered });
    this.book.set(row, behind && { ...behind, isPassing });
  }

  #finder({ key, account }: StreamModel): FindMessage {
    const { clock, collector, reader } = this.deps;
    return async (from, filter) => {
      if (this.#paused.has(key) || this.#paused.has(account) || collector.echo.isPaused(account)) return undefined;
      const commands = await reader();
      const askedAt = clock.now();
      if (commands === null) return undefined;
      const head = await withTimeout(clock, commands.nextMessageHead(key, from, filter), patience);
      const now = clock.now();
      if (head === null) {
        this.#paused.set(key, now + pauses.silent);
        return undefined;
      }
      if (!head.ok) {
        const { kind } = head.error;
        this.#paused.set(kind === 'notLive' ? account : key, now + (kind === 'denied' ? pauses.denied : pauses.other));
        return undefined;
      }
      const { value } = head;
      this.#waits.push(Math.max(0, now - askedAt));
      // The body comes in base64.
      this.#bytes += requestBytes + ((value?.bytes ?? 0) * 4) / 3;
      if (value === null) this.#missesPaidAt = Math.max(this.#missesPaidAt, now) + misses.every;
      return value && { ...value, time: Date.parse(value.time) };
    };
  }
}

/** The time of a consumer's report, by the clock of its stream's leader, which gives messages their time. */
function streamTimeOf({ row, stream, stamp }: Report): number {
  const [own, ofStream] = [row, stream].map(({ group: { leadership } }) => leadership.kind === 'led' && leadership.by);
  return own === ofStream ? stamp.time : stamp.at - stream.clockShift;
}
