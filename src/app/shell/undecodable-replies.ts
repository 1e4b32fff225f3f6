import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import type { Undecodable } from '#domain/replies/observation.ts';

/** Older rounds belong to requests that are no longer made: the slowest poll runs once a minute. */
const maxRoundAge: DurationMs = 120_000;

/** Returns the undecodable responses of recent rounds. Their part of the model is missing or older than the rest. */
export function recentUndecodable(rounds: readonly RoundModel[], now: LocalMs): readonly Undecodable[] {
  return rounds.filter(({ endedAt }) => now - endedAt < maxRoundAge).flatMap(({ undecodable }) => undecodable);
}
