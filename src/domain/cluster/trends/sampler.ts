import { approximate, subtract } from '../../base/count';
import type { AccountId, ServerName } from '../../base/ids';
import type { DurationMs } from '../../base/time';
import { reportedConsumers, reportedStreams } from '../assembly/reports';
import type { Stamp } from '../facts/stamp';
import type { ClusterModel, StreamModel } from '../model/cluster-model';
import { isLeftOver } from '../model/consumer-plan';
import { replicaBytes } from '../model/replica-size';
import { Meter } from './meter';
import type { TrendKind } from './trend';

/** How often streams and consumers are polled (ms). */
export interface PollPeriods {
  readonly streams: DurationMs;
  readonly consumers: DurationMs;
}

/** Takes a subject's values in the order of `trendMetrics`. NaN: unknown, which makes every sum with it unknown too. */
export type SampleSink = (kind: TrendKind, id: string, values: readonly number[]) => void;

/** The most streams that were unavailable and under-replicated since the last sample. */
export interface StreamTrouble {
  readonly unavailable: number;
  readonly underReplicated: number;
}

interface Sums {
  rate: number;
  storage: number;
  unprocessed: number;
  /** The state of all its streams is unknown. */
  isBlind: boolean;
}

/** A reply counts as current until two polls should have followed it, and their responses had time to arrive. */
const maxAgeOf = (period: DurationMs): DurationMs => 2 * period + 5000;

/** For ranking consumers, a backlog counts like the rate that would clear it in this many seconds. */
const backlogSeconds = 60;

/** Reads the values that the history records from a model. */
export class Sampler {
  readonly meters = { stream: new Map<string, Meter>(), consumer: new Map<string, Meter>() } as const;
  #sample = 0;
  /** When the first sample was taken. */
  #since: number | null = null;
  /** The accounts that had a rate in the last sample. A stream of theirs that has none is new or has just come back. */
  readonly #warm = new Set<AccountId>();

  sample(model: ClusterModel, periods: PollPeriods, trouble: StreamTrouble, put: SampleSink): void {
    this.#sample += 1;
    this.#since ??= model.now;
    const backlogs = this.#consumers(model, maxAgeOf(periods.consumers), put);
    const { accounts, led, messages } = this.#streams(model, maxAgeOf(periods.streams), backlogs, put);
    const isRead = model.summary.reading === null && !knowsNoStream(model);
    const total = { rate: isRead ? 0 : NaN, unprocessed: isRead ? 0 : NaN };
    this.#warm.clear();
    // An account's values depend on no other account, because a tenant sees them.
    for (const { id, streams } of model.accounts.values()) {
      const sums = accounts.get(id) ?? { ...emptySums(), isBlind: streams === 'unknown' };
      const { rate, storage, unprocessed, isBlind } = sums;
      const isKnown = !isBlind && streams !== 'reading';
      put('account', id, isKnown ? [rate, storage, unprocessed] : []);
      if (isKnown && !Number.isNaN(rate)) this.#warm.add(id);
      total.rate += rate;
      total.unprocessed += unprocessed;
    }
    const hasRate = !Number.isNaN(total.rate);
    const { storage, cpu } = sampleServers(model, (server) => (hasRate ? (led.get(server) ?? 0) : NaN), put);
    const { unavailable, underReplicated } = trouble;
    put('cluster', '', [
      total.rate,
      storage,
      isRead ? messages : NaN,
      cpu,
      total.unprocessed,
      unavailable,
      underReplicated,
    ]);
    for (const meters of Object.values(this.meters))
      for (const [id, meter] of meters) if (meter.sample !== this.#sample) meters.delete(id);
  }

  /** Returns each stream's unprocessed messages. */
  #consumers(model: ClusterModel, maxAge: DurationMs, put: SampleSink): ReadonlyMap<StreamModel, number> {
    const backlogs = new Map<StreamModel, number>();
    for (const [consumer, stream, stamp] of reportedConsumers(model)) {
      const meter = this.#meter('consumer', consumer.key);
      const { pending, delivered, ackPending } = consumer;
      const isOld = isOlder(stamp, maxAge, model);
      if (stamp !== null && pending !== null && !isOld) {
        meter.read(delivered.consumerSeq, stamp, maxAge);
        meter.unprocessed = approximate(pending);
        meter.rank((meter.rate || 0) + meter.unprocessed / backlogSeconds);
        put('consumer', consumer.key, [meter.rate, meter.unprocessed, approximate(ackPending)]);
      }
      // A new consumer has no leader at first, which must not interrupt the totals.
      if (stamp !== null && this.#wasCreatedSince(consumer, stamp)) meter.unprocessed ||= 0;
      // Nobody waits for the backlog of a consumer that is only left to be removed.
      const backlog = stamp !== null && isLeftOver(consumer, stamp.time) ? 0 : meter.unprocessed;
      // Without a leader nothing is delivered, so the last known backlog is still there.
      backlogs.set(stream, (backlogs.get(stream) ?? 0) + (isOld ? NaN : backlog));
    }
    return backlogs;
  }

  #streams(model: ClusterModel, maxAge: DurationMs, backlogs: ReadonlyMap<StreamModel, number>, put: SampleSink) {
    const accounts = new Map<AccountId, Sums>();
    const led = new Map<ServerName, number>();
    let messages = 0;
    for (const [stream, stamp] of reportedStreams(model)) {
      const meter = this.#meter('stream', stream.key);
      const sums = accounts.get(stream.account) ?? emptySums();
      accounts.set(stream.account, sums);
      const { state, group } = stream;
      const isOld = isOlder(stamp, maxAge, model);
      const unprocessed =
        backlogs.get(stream) ??
        ((stream.config === null || stream.consumers?.isUnread || stream.consumers?.unknown) && stream.consumers?.count
          ? NaN
          : 0);
      // A stream that no responding server has cannot take messages from this side of the cluster.
      let rate = isOld ? NaN : 0;
      if (stream.health === 'unreachable' || stream.created !== meter.created) meter.restart();
      meter.created = stream.created;
      if (stamp !== null && state !== null && !isOld) {
        meter.skipTo(subtract(state.lastSeq, state.messages));
        meter.read(state.lastSeq, stamp, maxAge);
        meter.rank(meter.rate);
        put('stream', stream.key, [meter.rate, approximate(state.bytes), unprocessed]);
        rate = meter.rate;
        const isStarting = Number.isNaN(rate) && !meter.isInterrupted;
        if (isStarting && (this.#warm.has(stream.account) || this.#wasCreatedSince(stream, stamp))) rate = 0;
      }
      sums.isBlind &&= stream.health === 'unknown';
      sums.rate += rate;
      sums.storage += isOld ? NaN : storageOf(stream);
      sums.unprocessed += stamp === null ? unprocessed || 0 : unprocessed;
      messages += isOld ? NaN : approximate(state?.messages ?? 0);
      if (group.leadership.kind === 'led') led.set(group.leadership.by, (led.get(group.leadership.by) ?? 0) + rate);
    }
    return { accounts, led, messages };
  }

  /** Otherwise a cluster in which streams are created all the time would never get its first rate. */
  #wasCreatedSince({ created }: Pick<StreamModel, 'created'>, { time, at }: Stamp): boolean {
    return created !== null && at - (time - created) > (this.#since ?? Infinity);
  }

  #meter(kind: keyof Sampler['meters'], id: string): Meter {
    const meter = this.meters[kind].get(id) ?? new Meter();
    if (meter.sample === 0) this.meters[kind].set(id, meter);
    meter.sample = this.#sample;
    return meter;
  }
}

/** Just after connecting, servers respond that may have streams, but nothing is known about any of them. */
export function knowsNoStream({ summary, servers }: ClusterModel): boolean {
  return (
    summary.unknown === summary.streams &&
    [...servers.values()].some(
      ({ presence, jetstream, totals }) => presence.kind === 'answering' && jetstream && totals?.streams !== 0,
    )
  );
}

const emptySums = (): Sums => ({ rate: 0, storage: 0, unprocessed: 0, isBlind: true });

function isOlder(stamp: Stamp | null, maxAge: DurationMs, { now }: ClusterModel): boolean {
  return stamp !== null && now - stamp.at > maxAge;
}

/** All replicas count, as they do against an account's limit. */
function storageOf({ replicas }: StreamModel): number {
  return replicas.reduce((sum, replica) => sum + approximate(replicaBytes(replica) ?? 0), 0);
}

/** A server's totals and load are polled every few seconds, and in a hidden tab twice a minute (ms). */
const maxServerAge: DurationMs = 65_000;

/** Returns the cluster's storage, including what servers that are not responding last reported, and its mean CPU. */
function sampleServers(model: ClusterModel, rateOf: (server: ServerName) => number, put: SampleSink) {
  const stored: number[] = [];
  const loads: number[] = [];
  const current = <Value>(value: Value | null, at: number | null) =>
    at !== null && model.now - at <= maxServerAge ? value : null;
  for (const server of model.servers.values()) {
    if (server.totals !== null) stored.push(approximate(server.totals.storage));
    if (server.presence.kind !== 'answering') continue;
    const [totals, load] = [current(server.totals, server.totalsAt), current(server.load, server.loadAt)];
    if (load !== null) loads.push(load.cpu);
    put('server', server.name, [
      rateOf(server.name),
      approximate(totals?.storage ?? NaN),
      load?.cpu ?? NaN,
      approximate(load?.memory ?? NaN),
      load?.connections ?? NaN,
    ]);
  }
  const sum = (values: readonly number[]) => (values.length === 0 ? NaN : values.reduce((a, b) => a + b));
  return { storage: sum(stored), cpu: sum(loads) / loads.length };
}
