import type { DurationMs } from '#domain/base/time.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';

/** How long a consumer's clients took to acknowledge its latest sampled messages. */
export interface ProcessingTimes {
  /** Oldest first. */
  readonly times: readonly DurationMs[];
  /** The account's user may not subscribe to the samples. */
  readonly isDenied: boolean;
}

/** Servers sample only explicit acks. */
export function samplesAcks({ config }: Pick<ConsumerModel, 'config'>): boolean {
  return config?.ackPolicy === 'explicit' && Number.parseInt(String(config.other['sample_freq']), 10) > 0;
}

/** The shortest of the times that this share of them does not exceed. `null`: there are none. */
export function percentileOf(times: readonly DurationMs[], percent: number): DurationMs | null {
  return times.toSorted((a, b) => a - b)[Math.ceil((times.length * percent) / 100) - 1] ?? null;
}
