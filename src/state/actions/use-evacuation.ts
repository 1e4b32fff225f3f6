import { useMemo } from 'react';
import type {
  EvacuationCluster,
  EvacuationRefusal,
  EvacuationRequest,
} from '../../domain/actions/evacuation/evacuation';
import { useCluster, useServers } from '../cluster/use-rows';
import { useStreams } from '../cluster/use-streams';
import { useEngine } from '../engine/engine-context';

/** The cluster data that an evacuation is planned from, as this page sees it. `null` until the first model. */
export function useEvacuationCluster(): EvacuationCluster | null {
  const cluster = useCluster();
  const servers = useServers();
  const streams = useStreams();
  const { link, metas, accounts } = cluster ?? {};
  return useMemo(
    () =>
      link === undefined || metas === undefined || accounts === undefined || !streams.loaded
        ? null
        : { link, metas, accounts, servers: servers.rows, streams: streams.rows },
    [link, metas, accounts, servers.rows, streams.rows, streams.loaded],
  );
}

export type EvacuationAnswer = EvacuationRefusal | { readonly kind: 'notAvailable' };

/** Controls the engine's evacuation. Resolves with the reason for a refusal, or `null` on success. */
export function useEvacuate(): (request: EvacuationRequest) => Promise<EvacuationAnswer | null> {
  const engine = useEngine();
  return async (request) => {
    const answer = await engine.request('evacuate', request);
    return answer.ok ? answer.value : { kind: 'notAvailable' };
  };
}
