import { useMemo } from 'react';
import type { EvacuationCluster, EvacuationRefusal } from '#domain/actions/evacuation/evacuation.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';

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
