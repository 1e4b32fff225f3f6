import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo } from 'react';
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { listedClusterSchema, type ListedCluster } from '#domain/session/installation/served-clusters.ts';
import { queries } from '#state/engine/queries.ts';
import { askService } from './service-request.ts';

const every: DurationMs = 2000;
/** A list that has not been confirmed for this long says nothing about the clusters' states (ms). */
const maxAge: DurationMs = 6000;

export interface ClusterList {
  readonly clusters: readonly ListedCluster[];
  /** The service has stopped saying. Only the names are left: every state is unknown. */
  readonly isStale: boolean;
}

/** The service's clusters with their states. Polled while shown, which costs the clusters nothing. */
export function useClusterList(isWanted = true): ClusterList {
  const query = useQuery(
    {
      queryKey: ['clusters'],
      queryFn: listClusters,
      enabled: isWanted,
      refetchInterval: every,
      refetchIntervalInBackground: true,
      staleTime: maxAge,
      gcTime: Infinity,
    },
    queries,
  );
  const { data, refetch } = query;
  useEffect(() => {
    if (!isWanted) return undefined;
    // Browsers slow down or stop the timers of a hidden tab.
    const poll = () => void refetch({ cancelRefetch: false });
    document.addEventListener('visibilitychange', poll);
    poll();
    return () => document.removeEventListener('visibilitychange', poll);
  }, [isWanted, refetch]);
  // Without a list, the library forgets its error during each new attempt.
  const isStale = data === undefined ? query.errorUpdateCount > 0 : query.isError || query.isStale;
  return useMemo(() => {
    const clusters = data ?? [];
    return { clusters: isStale ? clusters.map(withoutState) : clusters, isStale };
  }, [data, isStale]);
}

const withoutState = (cluster: ListedCluster): ListedCluster => ({ ...cluster, mark: 'unknown', problems: null });

async function listClusters(): Promise<readonly ListedCluster[]> {
  const reply = await askService('clusters', { signal: AbortSignal.timeout(maxAge) });
  return v.parse(v.array(listedClusterSchema), await reply.json());
}
