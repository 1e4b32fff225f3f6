import { approximate } from '../../../base/count';
import type { DurationMs, LocalMs } from '../../../base/time';
import type { StreamModel } from '../../model/cluster-model';

export interface Sample {
  readonly at: LocalMs;
  readonly bytes: number;
}

const samplesPerWindow = 8;

/** The samples that cover `window`, thinned out. The last is the newest. After a gap they start again. */
export function withSample(samples: readonly Sample[], sample: Sample, window: DurationMs): readonly Sample[] {
  const [before, last] = [samples.at(-2), samples.at(-1)];
  if (last === undefined || sample.at <= last.at || sample.at - last.at > window) return [sample];
  const isClose = before !== undefined && last.at - before.at < window / samplesPerWindow;
  const all = [...(isClose ? samples.slice(0, -1) : samples), sample];
  const first = all.findLastIndex(({ at }) => sample.at - at >= window);
  return all.slice(Math.max(first, 0));
}

/** Bytes per ms in the slower half of the window, so that a single jump is no trend. `null`: too little history. */
export function lastingGrowth(samples: readonly Sample[], window: DurationMs): number | null {
  const [first, middle, last] = [samples[0], samples[Math.floor(samples.length / 2)], samples.at(-1)];
  if (!first || !middle || !last || middle === last || last.at - first.at < window) return null;
  const slope = (from: Sample, to: Sample) => (to.bytes - from.bytes) / (to.at - from.at);
  return Math.min(slope(first, middle), slope(middle, last));
}

/** The bytes of all replicas that a stream will add until one of its own limits stops its growth. Idle: none. */
export function roomOf({ config, state, clockShift }: StreamModel, now: LocalMs, window: DurationMs): number {
  if (config === null || state === null) return Infinity;
  if (state.lastTime === null || now - (state.lastTime + clockShift) > window) return 0;
  const { maxBytes, maxMessages, maxAge, replicas } = config;
  const bytes = approximate(state.bytes);
  const age = state.firstTime === null ? 0 : now - (state.firstTime + clockShift);
  const largest = Math.min(
    maxBytes === 'unlimited' ? Infinity : approximate(maxBytes),
    maxMessages === 'unlimited' ? Infinity : approximate(maxMessages) * messageSize(state),
    maxAge === 'unlimited' || age <= 0 ? Infinity : (bytes * maxAge) / age,
  );
  return Math.max(0, largest - bytes) * replicas;
}

export function messageSize({ bytes, messages }: NonNullable<StreamModel['state']>): number {
  return approximate(bytes) / Math.max(1, approximate(messages));
}
