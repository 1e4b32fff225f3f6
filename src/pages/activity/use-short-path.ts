import { useCallback } from 'react';
import { useCluster } from '../../state/use-rows';

/** Takes the cluster's only account off `account/stream/consumer`. An account of the past keeps its name. */
export function useShortPath(): (path: string) => string {
  const [first, second] = useCluster()?.accounts ?? [];
  const prefix = first === undefined || second !== undefined ? '' : `${first.name}/`;
  return useCallback((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : path), [prefix]);
}
