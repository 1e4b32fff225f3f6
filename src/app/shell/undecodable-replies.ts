import type { DurationMs, LocalMs } from '../../domain/base/time';
import type { RoundModel } from '../../domain/cluster/model/cluster-model';
import type { Undecodable } from '../../domain/replies/observation';

/** Rounds older than that are of requests that are no longer made: the rarest comes once a minute. */
const maxRoundAge: DurationMs = 120_000;

/** Replies of the latest rounds that could not be read: that part of the picture is missing or older than the rest. */
export function recentUndecodable(rounds: readonly RoundModel[], now: LocalMs): readonly Undecodable[] {
  return rounds.filter(({ endedAt }) => now - endedAt < maxRoundAge).flatMap(({ undecodable }) => undecodable);
}
