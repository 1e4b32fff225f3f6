import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { ApiListing } from './summary.ts';

/**
 * In the view of one account, the servers that hold nothing of it. None while any server may matter: the API fails, a
 * stream is known only by its name, or a meta group lacks votes.
 */
export function unusedServers(
  { servers, streams, metas }: Pick<ClusterModel, 'servers' | 'streams' | 'metas'>,
  listing: ApiListing | null | undefined,
): ReadonlySet<ServerName> {
  if (listing?.failure || [...metas.values()].some(({ leadership }) => leadership.kind === 'noQuorum'))
    return new Set();
  const unused = new Set([...servers.values()].flatMap(({ name, replicaCount }) => (replicaCount === 0 ? [name] : [])));
  for (const { replicas } of streams.values()) {
    if (replicas.length === 0) return new Set();
    // One that has disabled JetStream reports no replicas, but their peers still name it.
    for (const { server } of replicas) if (server !== null) unused.delete(server);
  }
  return unused;
}
