import type { ServerName } from '../../base/ids';
import type { ServerModel } from '../../cluster/model/cluster-model';
import { isInService } from '../../cluster/model/presence';
import { cutsAmong, type Cut } from '../../cluster/model/usable-votes';
import type { EvacuationCluster } from '../evacuation/evacuation';
import { leaderOf } from '../preconditions/group';
import type { Blocker } from './checklist';

/**
 * The broken routes between the servers that keep running. Clients of one end could not reach a leader on the other, even
 * where a quorum remains.
 */
export function routeBlockers(cluster: EvacuationCluster, { name, domain }: ServerModel): readonly Blocker[] {
  const others = new Map(
    cluster.servers.filter((one) => one.name !== name && one.domain === domain).map((one) => [one.name, one]),
  );
  const cuts = cutsAmong([...others.keys()], (other) => others.get(other)?.cutOffFrom);
  if (cuts.length > 0) return [{ kind: 'routes', cuts }];
  const stalled = unheardFollowers(cluster).filter((ends) => ends.every((end) => others.has(end)));
  return stalled.length > 0 ? [{ kind: 'stalledRoutes', cuts: stalled }] : [];
}

/** A stalled route stays listed. It shows as a server that leads streams, and hears from a running peer in none of them. */
function unheardFollowers({ streams }: EvacuationCluster): readonly Cut[] {
  const heard = new Map<ServerName, Map<ServerName, boolean>>();
  for (const stream of streams) {
    const leader = leaderOf(stream);
    if (leader === null || stream.flux !== undefined) continue;
    const followers = heard.get(leader) ?? new Map<ServerName, boolean>();
    heard.set(leader, followers);
    for (const { server, role, presence, contact } of stream.replicas)
      if (server !== null && role === 'follower' && isInService(presence))
        followers.set(server, followers.get(server) === true || contact.kind === 'fresh');
  }
  return [...heard].flatMap(([leader, followers]) =>
    [...followers].flatMap(([follower, isHeard]): readonly Cut[] => (isHeard ? [] : [[leader, follower]])),
  );
}
