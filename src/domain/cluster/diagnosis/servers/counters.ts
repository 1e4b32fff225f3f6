import { approximate, type Count } from '#domain/base/count.ts';
import type { ServerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { maxEvidenceGap } from '#domain/cluster/diagnosis/finding-rule.ts';

interface Sample {
  readonly at: LocalMs;
  readonly value: number;
}

export interface Increase {
  readonly by: number;
  readonly within: DurationMs;
}

/** The recent values of one counter of each server's present process. A long gap discards them. */
export class Counters {
  readonly #servers = new Map<ServerName, { readonly id: ServerId | null; readonly samples: readonly Sample[] }>();

  /** Records a value. Returns the growth since the last sample that is at least `window` old, or since the first. */
  read({ name, id }: ServerModel, counter: Count, at: LocalMs, window: DurationMs): Increase | null {
    const value = approximate(counter);
    const known = this.#servers.get(name);
    const last = known?.samples.at(-1);
    const isRecent = last !== undefined && last.at <= at && at - last.at <= maxEvidenceGap;
    const isContinued = known?.id === id && isRecent && last.value <= value;
    const earlier = isContinued ? known.samples.filter((sample) => sample.at < at) : [];
    const outside = earlier.findLastIndex((sample) => at - sample.at >= window);
    const kept = earlier.slice(Math.max(0, outside));
    this.#servers.set(name, { id, samples: [...kept, { at, value }] });
    const [first] = kept;
    return first ? { by: value - first.value, within: at - first.at } : null;
  }

  /** Makes the next value a server's first. */
  forget({ name }: ServerModel): void {
    this.#servers.delete(name);
  }
}

export const minute: DurationMs = 60_000;

export function perMinute({ by, within }: Increase): number {
  return Math.round((by * minute) / within);
}
