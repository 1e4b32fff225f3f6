import type { DurationMs } from '../../base/time';
import type { PollRound } from '../../replies/observation';
import type { ServerSnapshot } from './server-snapshots';

/** The median over the latest liveness polls, so that one slow poll or a busy engine does not move the figure. */
export function responseTimeOf({ name, responding }: ServerSnapshot, rounds: readonly PollRound[]): DurationMs | null {
  if (!responding) return null;
  const times = rounds.flatMap(({ responseTimes }) => responseTimes.get(name) ?? []).sort((a, b) => a - b);
  return times[Math.floor((times.length - 1) / 2)] ?? null;
}
