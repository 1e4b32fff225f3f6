import { judgeArrival, type Arrival, type IsRequested, type ArrivalReading } from '#domain/actions/arrival/arrival.ts';
import type { Baseline } from '#domain/actions/arrival/baseline.ts';
import { mayHideLoss } from '#domain/actions/arrival/hidden-losses.ts';
import { lossOfShortfall } from '#domain/actions/arrival/shortfall-loss.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { readStreams } from './reading.ts';

/** A follower may apply a removal before its leader does, and the record of a request may come after its effect (ms). */
const settlingTime: DurationMs = 10_000;
/** A consumer that has moved may need two elections, of up to 9 s each, before its leader responds (ms). */
const responseTime: DurationMs = 30_000;
const firstPause: DurationMs = 50;
const longestPause: DurationMs = 1000;

/** `missing` has been reported as a loss. `unknown`: a replica or a consumer could not be read, or a restart may hide a loss. */
export type DataVerdict = 'whole' | 'missing' | 'unknown';

interface Doubt {
  readonly baseline: Baseline;
  earlier?: ArrivalReading | undefined;
  /** Since when every comparison has shown a shortfall. */
  since: LocalMs | null;
}

/**
 * Compares streams whose peers have changed with their baselines, until each is whole or has stayed short for a while.
 * `isRemoving`: the change itself was planned to remove messages.
 */
export async function compareData(
  deps: PipelineDeps,
  baselines: readonly Baseline[],
  isRemoving: boolean,
): Promise<DataVerdict> {
  const { clock, losses } = deps;
  const doubts = new Map<StreamKey, Doubt>(
    baselines.map((baseline) => [baseline.stream.key, { baseline, since: null }]),
  );
  const endsAt = clock.now() + responseTime;
  const verdicts: DataVerdict[] = [];
  for (let pause = firstPause; doubts.size > 0; pause = Math.min(pause * 2, longestPause)) {
    const streams = [...doubts.values()].map(({ baseline }) => baseline.stream);
    const readings = await readStreams(deps, streams);
    const now = clock.now();
    for (const [key, doubt] of doubts) {
      const { baseline, earlier } = doubt;
      const later = (doubt.earlier = readings.get(key));
      const isRequested: IsRequested = (consumer) =>
        (consumer === null && isRemoving) || losses.isRequested(consumer?.key ?? null, key, baseline.at);
      const arrival: Arrival =
        earlier && later ? judgeArrival(baseline, earlier, later, isRequested) : { kind: 'unknown' };
      doubt.since = 'messages' in arrival ? (doubt.since ?? now) : null;
      const isCertain =
        doubt.since === null ? arrival.kind === 'whole' || now >= endsAt : now - doubt.since >= settlingTime;
      if (!isCertain) continue;
      doubts.delete(key);
      if ('messages' in arrival) losses.report(lossOfShortfall(baseline, arrival, now));
      verdicts.push('messages' in arrival ? 'missing' : arrival.kind);
      const model = deps.model();
      if (model && later && mayHideLoss(model, baseline, later.stream)) verdicts.push('unknown');
    }
    if (doubts.size > 0) await sleep(clock, pause);
  }
  return worstOf(verdicts);
}

export function worstOf(verdicts: readonly DataVerdict[]): DataVerdict {
  return (['missing', 'unknown'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'whole';
}
