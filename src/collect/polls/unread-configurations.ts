import type { Clock } from '#domain/base/clock.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { Coalescer } from '#collect/rounds/coalescer.ts';

/** Minimum time between requests (ms). */
const interval: DurationMs = 2000;
/** After this many failed attempts, a stream is left to the regular polls. */
const maxTries = 3;

/** A stream that has been reported but whose configuration has not been read. */
export interface UnreadStream {
  readonly key: StreamKey;
  readonly account: AccountId;
}

/** Fetches the configuration of streams created since the last read. The regular polls fetch it only once a minute. */
export class UnreadConfigurations {
  /** Counted per stream, so that one that never responds, or many earlier ones, cannot starve the others. */
  readonly #tries = new Map<StreamKey, number>();
  readonly #waiting = new Map<StreamKey, AccountId>();
  readonly #wanted: Coalescer<AccountId>;
  #begun = false;

  constructor(clock: Clock, ask: (account: AccountId) => Promise<unknown>, onError: (error: unknown) => void) {
    this.#wanted = new Coalescer(clock, interval, (accounts) => {
      for (const [key, account] of this.#waiting) {
        if (!accounts.has(account)) continue;
        this.#tries.set(key, (this.#tries.get(key) ?? 0) + 1);
        this.#waiting.delete(key);
      }
      return Promise.all([...accounts].map((account) => ask(account).catch(onError)));
    });
  }

  /** Takes the streams without a configuration in the current model. */
  seen(streams: Iterable<UnreadStream>): void {
    if (!this.#begun) return;
    for (const { key, account } of streams) if ((this.#tries.get(key) ?? 0) < maxTries) this.#waiting.set(key, account);
    for (const account of new Set(this.#waiting.values())) this.#wanted.add(account);
  }

  /** Call when all configurations have just been polled. */
  asked(): void {
    this.#begun = true;
    this.#tries.clear();
  }

  stop(): void {
    this.#wanted.stop();
  }
}

/** Streams that were created after the last configuration read, and those that seem to be coming or going. */
export function* unreadStreams({ streams }: ClusterModel): Generator<UnreadStream> {
  for (const stream of streams.values())
    if (stream.flux !== undefined || (stream.config === null && stream.source === 'reported')) yield stream;
}
