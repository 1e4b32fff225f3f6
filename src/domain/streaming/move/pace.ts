import type { DurationMs } from '#domain/base/time.ts';
import type { MoveRun } from './move.ts';

export interface PaceSample {
  readonly at: number;
  readonly copied: number;
  readonly left: number;
}

/** The time that rate and time left are averaged over, and the least that either needs (ms). */
const span: DurationMs = 10_000;
const leastSpan: DurationMs = 900;

export function withSample(samples: readonly PaceSample[], sample: PaceSample): readonly PaceSample[] {
  return [...samples.filter(({ at }) => sample.at - at <= span), sample];
}

/** The time left follows from how fast the backlog shrinks, so that publishers count against it. */
export function paceOf(samples: readonly PaceSample[]): Pick<MoveRun, 'rate' | 'timeLeft'> {
  const [first, last] = [samples[0], samples.at(-1)];
  if (!first || !last || last.at - first.at < leastSpan) return { rate: null, timeLeft: null };
  const [elapsed, gained] = [last.at - first.at, first.left - last.left];
  const rate = ((last.copied - first.copied) * 1000) / elapsed;
  if (last.left === 0) return { rate, timeLeft: 0 };
  return { rate, timeLeft: gained > 0 ? (last.left * elapsed) / gained : null };
}
