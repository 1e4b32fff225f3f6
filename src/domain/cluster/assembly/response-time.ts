import type { DurationMs } from '#domain/base/time.ts';
import type { PollRound } from '#domain/replies/observation.ts';
import type { ServerSnapshot } from './server-snapshots.ts';

/** The median over the latest liveness polls, so that one slow poll or a busy engine does not move the figure. */
export function responseTimeOf({ name, responding }: ServerSnapshot, rounds: readonly PollRound[]): DurationMs | null {
  if (!responding) return null;
  const times = rounds.flatMap(({ responseTimes }) => responseTimes.get(name) ?? []).sort((a, b) => a - b);
  return times[Math.floor((times.length - 1) / 2)] ?? null;
}
