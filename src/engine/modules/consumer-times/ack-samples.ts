import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ProcessingTimes } from '#domain/cluster/trends/processing-times.ts';
import { subject } from '#transport/subject.ts';
import type { Transport, Unsubscribe } from '#transport/transport.ts';
import { ackSample } from '#wire/ack-sample.ts';

export const noSamples: ProcessingTimes = { times: [], isDenied: false };

const maxKept = 1000;
/** A busy consumer has thousands of samples a second. After so many, the subscription rests until the window is over. */
const window = { length: 2000 satisfies DurationMs, samples: 200 } as const;

/** Listens to the samples of one consumer's acks, which servers send only while somebody subscribes. */
export class AckSamples {
  row = noSamples;
  readonly #fresh: DurationMs[] = [];
  #since = -Infinity;
  #end: Unsubscribe | null = null;

  constructor(
    readonly transport: Pick<Transport, 'subscribe'>,
    readonly consumer: Pick<ConsumerModel, 'stream' | 'name' | 'created'>,
  ) {}

  /** Call about once a second. */
  update(now: number): void {
    if (Math.abs(now - this.#since) < window.length || this.row.isDenied) return;
    this.#since = now;
    const fresh = this.#fresh.splice(0);
    if (fresh.length > 0) this.row = { ...this.row, times: [...this.row.times, ...fresh].slice(-maxKept) };
    const { name, domain } = streamPlace(this.consumer.stream);
    this.#end ??= this.transport.subscribe(
      subject('$JS', 'EVENT', 'METRIC', 'CONSUMER', 'ACK', name, this.consumer.name),
      {
        message: ({ payload }) => {
          const sample = ackSample.read(payload);
          // A stream of another domain may have the same name.
          if (!sample.ok || sample.value.domain !== domain) return;
          if (this.#fresh.push(sample.value.time) >= window.samples) this.stop();
        },
        refused: () => {
          this.row = { times: [], isDenied: true };
        },
      },
    );
  }

  stop(): void {
    this.#end?.();
    this.#end = null;
  }
}
