import { keepIdentity } from '#domain/base/equality.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';

/** The age of a consumer's oldest unfinished message at its report. The bounds differ if that leaves doubt which it is. */
export interface Behind {
  readonly least: DurationMs;
  /** `null`: unknown. */
  readonly most: DurationMs | null;
  /** It is known only while the consumer is on screen, so ordering a list by it would move rows as they come into view. */
  readonly isPassing?: boolean;
}

/** A page has it read for no more rows than this. */
export const maxOnScreen = 80;

export const upToDate: Behind = { least: 0, most: 0 };

export function hasWork({ pending, ackPending }: ConsumerModel): boolean {
  return pending !== 0 || ackPending !== 0;
}

/** How far behind the consumers are for which that has been read. */
export class BehindBook {
  /** Changes with every entry. */
  version = 0;
  readonly #streams = new Map<StreamKey, { version: number; readonly entries: Map<ConsumerKey, Behind> }>();

  /** `null`: unknown. A consumer without work needs no read. */
  of(consumer: ConsumerModel): Behind | null {
    if (consumer.pending === null) return null;
    return hasWork(consumer) ? (this.#streams.get(consumer.stream)?.entries.get(consumer.key) ?? null) : upToDate;
  }

  revisionOf(stream: StreamKey): number | undefined {
    return this.#streams.get(stream)?.version;
  }

  set({ stream, key }: ConsumerModel, behind: Behind | null): void {
    const own = this.#streams.get(stream) ?? { version: 0, entries: new Map<ConsumerKey, Behind>() };
    const known = own.entries.get(key) ?? null;
    if (keepIdentity(known, behind) === known) return;
    own.version = this.version += 1;
    if (behind === null) own.entries.delete(key);
    else own.entries.set(key, behind);
    if (own.entries.size === 0) this.#streams.delete(stream);
    else this.#streams.set(stream, own);
  }
}
