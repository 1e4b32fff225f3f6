import type { ServerName } from '#domain/base/ids.ts';
import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { unknown, type RuleResult } from './finding-rule.ts';
import type { FindingTracks } from './hysteresis.ts';
import { serverDownId } from './subjects.ts';

export interface Lateness {
  /** A server has just become late. One that always is must not hold findings open for ever. */
  readonly isInDoubt: boolean;
  /** Were late for the previous poll, and are down now. */
  readonly fallen: readonly ServerName[];
}

/** `before`: the servers that were late for the previous liveness poll. */
export function latenessOf({ late, unresponsive }: RoundModel, before: readonly ServerName[]): Lateness {
  return {
    isInDoubt: late.some((name) => !before.includes(name)),
    fallen: before.filter((name) => unresponsive.includes(name)),
  };
}

/**
 * Rules take a late server for a responding one. That must not clear a finding. And if it turns out to be down,
 * the poll that it was late for was the first bad one, so its consequences are raised together with its failure.
 */
export function allowForLateness(
  results: readonly RuleResult[],
  tracks: FindingTracks,
  { isInDoubt, fallen }: Lateness,
): readonly RuleResult[] {
  const causes = fallen.map(serverDownId);
  const hastened = results.map((result) =>
    result.kind === 'bad' && result.candidate.causedBy?.some((cause) => causes.includes(cause))
      ? { ...result, candidate: { raiseAfter: 1, ...result.candidate } }
      : result,
  );
  const kept = isInDoubt ? [...tracks].flatMap(([id, { raised }]) => (raised ? unknown(id) : [])) : [];
  return [...hastened, ...kept];
}
