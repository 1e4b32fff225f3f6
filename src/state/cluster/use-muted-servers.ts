import type { MutedServer } from '#domain/cluster/diagnosis/incident.ts';
import { useCluster } from './use-rows.ts';

const none: readonly MutedServer[] = [];

/** The servers that are muted for maintenance, from whichever page. */
export function useMutedServers(): readonly MutedServer[] {
  return useCluster()?.problems?.mutedServers ?? none;
}
