import { approximate } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel, ConsumerSet } from '#domain/cluster/model/cluster-model.ts';
import { isLeftOver } from '#domain/cluster/model/consumer-plan.ts';
import { maxAgeOf } from '#domain/cluster/model/poll-age.ts';
import { consumersGone } from '#domain/cluster/model/stream-consumers.ts';
import type { BehindBook } from './behind.ts';
import { Meter } from './meter.ts';
import { isOlder, wasCreatedSince, type SampleSink } from './sample.ts';

export interface SampleRun {
  readonly model: ClusterModel;
  readonly number: number;
  /** When the first sample was taken. */
  readonly since: number;
  readonly put: SampleSink;
  /** Gives the consumers in these places the values of the sample before. */
  readonly repeat: (places: readonly number[]) => void;
}

interface SampledStream {
  readonly reports: ConsumerSet;
  readonly behindRevision: number | undefined;
  /** The unprocessed messages of all its consumers. */
  readonly backlog: number;
  readonly places: readonly number[];
  /** When the oldest of the reports that count was received. */
  readonly oldest: number;
}

/** For ranking consumers, a backlog counts like the rate that would clear it in this many seconds. */
const backlogSeconds = 60;

/** Samples consumers. They are polled more rarely than sampled, and in between their values are only repeated. */
export class ConsumerSampler {
  readonly meters = new Map<string, Meter>();
  readonly #streams = new Map<StreamKey, SampledStream>();
  #mayRepeat = false;

  constructor(private readonly behind: BehindBook) {}

  /** Call if a sample was left out. */
  interrupt(): void {
    this.#mayRepeat = false;
  }

  revisionOf(stream: StreamKey): object | undefined {
    return this.#streams.get(stream);
  }

  sample(sample: SampleRun): ReadonlyMap<StreamKey, Pick<SampledStream, 'backlog'>> {
    const { now, periods, consumersByStream } = sample.model;
    const maxAge = maxAgeOf(periods.consumers);
    for (const [key, { reports }] of this.#streams) {
      const current = consumersByStream.get(key);
      for (const gone of consumersGone(reports.rows, current?.rows ?? [])) this.meters.delete(gone);
      if (current === undefined) this.#streams.delete(key);
    }
    for (const [key, reports] of consumersByStream) {
      const known = this.#streams.get(key);
      const behindRevision = this.behind.revisionOf(key);
      const isSame = known?.reports === reports && known.behindRevision === behindRevision;
      if (this.#mayRepeat && isSame && now - known.oldest <= maxAge) sample.repeat(known.places);
      else this.#streams.set(key, { reports, behindRevision, ...this.#read(reports, maxAge, sample) });
    }
    this.#mayRepeat = true;
    return this.#streams;
  }

  #read(reports: ConsumerSet, maxAge: DurationMs, { model, number, since, put }: SampleRun) {
    const places: number[] = [];
    let [backlog, oldest] = [0, Infinity];
    reports.rows.forEach((consumer, index) => {
      const stamp = reports.sources[index]?.stamp ?? null;
      const { key, pending, delivered, ackPending } = consumer;
      const meter = this.meters.get(key) ?? new Meter();
      if (meter.sample === 0) this.meters.set(key, meter);
      const isOld = isOlder(stamp, maxAge, model);
      if (stamp !== null && !isOld) oldest = Math.min(oldest, stamp.at);
      if (stamp !== null && pending !== null && !isOld) {
        meter.read(delivered.consumerSeq, stamp, maxAge);
        meter.unprocessed = approximate(pending);
        meter.rank((meter.rate || 0) + meter.unprocessed / backlogSeconds, number - meter.sample);
        const behind = (this.behind.of(consumer)?.least ?? NaN) / 1000;
        places.push(put('consumer', key, [meter.rate, meter.unprocessed, approximate(ackPending), behind]));
      }
      meter.sample = number;
      // A new consumer has no leader at first, which must not interrupt the totals.
      if (stamp !== null && wasCreatedSince(consumer, stamp, since)) meter.unprocessed ||= 0;
      // Nobody waits for the backlog of a consumer that is only left to be removed.
      const awaited = stamp !== null && isLeftOver(consumer, stamp.time) ? 0 : meter.unprocessed;
      // Without a leader nothing is delivered, so the last known backlog is still there.
      backlog += isOld ? NaN : awaited;
    });
    // The copy has no spare room.
    return { backlog, places: places.slice(), oldest };
  }
}
