import { useCallback } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { failureImpactOf, type FailureImpact } from '#domain/cluster/failure-impact/failure-impact.ts';
import { streamVote } from '#domain/cluster/model/votes.ts';
import type { MetaGroup, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { mapInSteps } from '#lib/steps.ts';
import { useSteps } from '#ui/use-steps.ts';

const maxStreamsAtOnce = 1000;

/** On a large cluster the result follows after a moment, so it says what it was computed from. */
export function useFailureImpact(
  servers: readonly ServerModel[],
  metas: readonly MetaGroup[],
  { rows, loaded }: { readonly rows: readonly StreamModel[]; readonly loaded: boolean },
  asked: readonly ServerName[],
): { readonly consequence: FailureImpact; readonly asked: readonly ServerName[]; readonly streamsKnown: boolean } {
  const compute = useCallback(
    function* () {
      // The votes are most of the work, and are cached.
      yield* mapInSteps(rows, streamVote);
      return { consequence: failureImpactOf({ servers, metas, streams: rows }, asked), asked, streamsKnown: loaded };
    },
    [servers, metas, rows, loaded, asked],
  );
  const result = useSteps(compute, rows.length > maxStreamsAtOnce);
  return result ?? { consequence: failureImpactOf({ servers, metas, streams: [] }, asked), asked, streamsKnown: false };
}
