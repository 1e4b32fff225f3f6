import { approximate, subtract } from '#domain/base/count.ts';
import type { AccountId, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { reportedStreams } from '#domain/cluster/assembly/reports.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { maxAgeOf } from '#domain/cluster/model/poll-age.ts';
import { replicaBytes } from '#domain/cluster/model/replica-size.ts';
import type { BehindBook } from './behind.ts';
import { ConsumerSampler, type SampleRun } from './consumer-sampler.ts';
import { Meter } from './meter.ts';
import { isOlder, wasCreatedSince, type SampleSink } from './sample.ts';

/** The most streams that were unavailable and under-replicated since the last sample, and the fewest available. */
export interface StreamTrouble {
  readonly unavailable: number;
  readonly underReplicated: number;
  readonly available: number;
}

interface Sums {
  rate: number;
  storage: number;
  unprocessed: number;
  /** The state of all its streams is unknown. */
  isBlind: boolean;
}

/** Reads the values that the history records from a model. */
export class Sampler {
  readonly consumers: ConsumerSampler;
  readonly meters: Readonly<Record<'stream' | 'consumer', Map<string, Meter>>>;
  #sample = 0;
  /** When the first sample was taken. */
  #since: number | null = null;
  /** The accounts that had a rate in the last sample. A stream of theirs that has none is new or has just come back. */
  readonly #warm = new Set<AccountId>();

  constructor(behind: BehindBook) {
    this.consumers = new ConsumerSampler(behind);
    this.meters = { stream: new Map(), consumer: this.consumers.meters };
  }

  sample(model: ClusterModel, trouble: StreamTrouble, put: SampleSink, repeat: SampleRun['repeat']): void {
    this.#sample += 1;
    this.#since ??= model.now;
    const backlogs = this.consumers.sample({ model, number: this.#sample, since: this.#since, put, repeat });
    const { accounts, led, messages } = this.#streams(model, maxAgeOf(model.periods.streams), backlogs, put);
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
    const { storage, cpu, responding } = sampleServers(
      model,
      (server) => (hasRate ? (led.get(server) ?? 0) : NaN),
      put,
    );
    const { unavailable, underReplicated, available } = trouble;
    put('cluster', '', [
      total.rate,
      storage,
      isRead ? messages : NaN,
      cpu,
      total.unprocessed,
      unavailable,
      underReplicated,
      available,
      // The first replies after connecting are no outage of the other servers.
      isRead ? responding : NaN,
    ]);
    for (const [id, meter] of this.meters.stream) if (meter.sample !== this.#sample) this.meters.stream.delete(id);
  }

  #streams(
    model: ClusterModel,
    maxAge: DurationMs,
    backlogs: ReadonlyMap<StreamKey, { readonly backlog: number }>,
    put: SampleSink,
  ) {
    const accounts = new Map<AccountId, Sums>();
    const led = new Map<ServerName, number>();
    let messages = 0;
    for (const [stream, stamp] of reportedStreams(model)) {
      const meter = this.#meter(stream.key);
      const sums = accounts.get(stream.account) ?? emptySums();
      accounts.set(stream.account, sums);
      const { state, group } = stream;
      const isOld = isOlder(stamp, maxAge, model);
      const unprocessed = backlogOf(stream, backlogs.get(stream.key)?.backlog);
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
        if (isStarting && (this.#warm.has(stream.account) || wasCreatedSince(stream, stamp, this.#since))) rate = 0;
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

  #meter(id: string): Meter {
    const meter = this.meters.stream.get(id) ?? new Meter();
    if (meter.sample === 0) this.meters.stream.set(id, meter);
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

function backlogOf({ config, consumers }: StreamModel, sampled: number | undefined): number {
  if (consumers?.isOmitted) return NaN;
  return sampled ?? ((config === null || consumers?.isUnread || consumers?.unknown) && consumers?.count ? NaN : 0);
}

const emptySums = (): Sums => ({ rate: 0, storage: 0, unprocessed: 0, isBlind: true });

/** All replicas count, as they do against an account's limit. For that sum, one that cannot be asked counts as its leader. */
function storageOf({ replicas, state }: StreamModel): number {
  return replicas.reduce((sum, one) => sum + approximate((one.byLeader ? state?.bytes : replicaBytes(one)) ?? 0), 0);
}

/** A server's totals and load are polled every few seconds, and in a hidden tab twice a minute (ms). */
const maxServerAge: DurationMs = 65_000;

/** Returns the cluster's storage, including what servers that are not responding last reported, and its mean CPU. */
function sampleServers(model: ClusterModel, rateOf: (server: ServerName) => number, put: SampleSink) {
  const stored: number[] = [];
  const loads: number[] = [];
  let responding = 0;
  const current = <Value>(value: Value | null, at: number | null) =>
    at !== null && model.now - at <= maxServerAge ? value : null;
  for (const server of model.servers.values()) {
    if (server.totals !== null) stored.push(approximate(server.totals.storage));
    if (server.presence.kind !== 'answering') continue;
    responding += 1;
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
  return { storage: sum(stored), cpu: sum(loads) / loads.length, responding };
}
