import type { ClusterName } from '../../base/ids';
import type { ServerModel } from './cluster-model';

type Named = Pick<ServerModel, 'cluster' | 'domain' | 'jetstream'>;

/**
 * What the whole is called: clusters joined by gateways are one, since they share the meta group. `null`: no server has told
 * its cluster.
 */
export function deploymentName(servers: Iterable<Named>): string | null {
  const clusters = deploymentClusters(deploymentServers(servers));
  return clusters.length === 0 ? null : clusters.join('+');
}

/** Names of the clusters that some servers are of, each once. */
export function deploymentClusters(members: readonly Named[]): readonly ClusterName[] {
  return [...new Set(members.flatMap(({ cluster }) => cluster ?? []))].sort();
}

/**
 * The servers of the whole. A leaf node with a JetStream domain of its own, or without JetStream, is not part of it. A server that is
 * in no cluster is the whole by itself.
 */
export function deploymentServers<Server extends Named>(servers: Iterable<Server>): readonly Server[] {
  const all = [...servers];
  const storing = all.filter(({ jetstream }) => jetstream === true);
  const named = all.filter(({ cluster }) => cluster !== null);
  const members = [storing, named, all].find((some) => some.length > 0) ?? [];
  const hub = largestDomain(members);
  return members.filter(({ domain }) => domain === hub);
}

/** Of two that are equally large the first by name: that of servers without a domain is empty. */
function largestDomain(servers: readonly Named[]): string | null {
  const counts = new Map<string, number>();
  for (const { domain } of servers) counts.set(domain, (counts.get(domain) ?? 0) + 1);
  const [first] = [...counts].sort(([a, countA], [b, countB]) => countB - countA || (a < b ? -1 : 1));
  return first?.[0] ?? null;
}
