import type { ClusterName } from '#domain/base/ids.ts';
import type { ServerModel } from './cluster-model.ts';

type Named = Pick<ServerModel, 'cluster' | 'domain' | 'jetstream' | 'isConnected'>;

/**
 * The name of the deployment. Clusters joined by gateways count as one, since they share a meta group. `null` if no
 * server has reported a cluster.
 */
export function deploymentName(servers: Iterable<Named>): string | null {
  const clusters = deploymentClusters(deploymentServers(servers));
  return clusters.length === 0 ? null : clusters.join('+');
}

/** The distinct cluster names of the servers. */
export function deploymentClusters(peers: readonly Named[]): readonly ClusterName[] {
  return [...new Set(peers.flatMap(({ cluster }) => cluster ?? []))].sort();
}

/**
 * The servers of the deployment: those of the JetStream domain to which Conclave is connected. Through a server without
 * JetStream, it is the largest domain. A standalone server is a deployment by itself.
 */
export function deploymentServers<Server extends Named>(servers: Iterable<Server>): readonly Server[] {
  const peers = candidates(servers);
  const home = peers.find(({ isConnected }) => isConnected)?.domain ?? largestDomain(peers);
  return peers.filter(({ domain }) => domain === home);
}

/** Stored data is filed under these, because they are the same wherever in the deployment Conclave connects. */
export function serversOfLargestDomain<Server extends Named>(servers: Iterable<Server>): readonly Server[] {
  const peers = candidates(servers);
  const largest = largestDomain(peers);
  return peers.filter(({ domain }) => domain === largest);
}

function candidates<Server extends Named>(servers: Iterable<Server>): readonly Server[] {
  const all = [...servers];
  const storing = all.filter(({ jetstream }) => jetstream === true);
  const named = all.filter(({ cluster }) => cluster !== null);
  return [storing, named, all].find((some) => some.length > 0) ?? [];
}

/** Ties go to the first by name; servers without a domain have the empty name. */
function largestDomain(servers: readonly Named[]): string | null {
  const counts = new Map<string, number>();
  for (const { domain } of servers) counts.set(domain, (counts.get(domain) ?? 0) + 1);
  const [first] = [...counts].sort(([a, countA], [b, countB]) => countB - countA || (a < b ? -1 : 1));
  return first?.[0] ?? null;
}
