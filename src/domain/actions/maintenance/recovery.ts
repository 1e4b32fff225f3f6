import type {
  ClusterModel,
  ConsumerModel,
  MetaGroup,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { isInService, isLate, isNotResponding } from '#domain/cluster/model/presence.ts';
import { evacuationClusterOf, type EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { consumerBlockers, streamBlockers } from './blockers.ts';
import type { Blocker } from './checklist.ts';
import { isPictureCurrent } from './current-picture.ts';
import { isRemoved } from './removed.ts';
import { unhealthyAmong } from './self-reported-health.ts';
import { pageHolder, type StopGrant } from './stop-grant.ts';

/** What a server still lacks after a start. Empty once it has caught up. */
export function recoveryBlockers(
  cluster: EvacuationCluster,
  consumers: readonly ConsumerModel[],
  { name, domain, presence, health, jetstream }: ServerModel,
): readonly Blocker[] {
  const meta = cluster.metas.find((one) => one.domain === domain);
  const silent = [{ kind: 'silent', servers: [name] }] as const;
  if (!isInService(presence) || isLate(presence)) return silent;
  if (meta?.leadership.kind !== 'led') return [{ kind: 'noMetaLeader' }];
  if (jetstream !== false && meta.peers.find(({ server }) => server === name)?.mark !== 'ok') return silent;
  const isHere = ({ replicas }: StreamModel | ConsumerModel) => replicas.some(({ server }) => server === name);
  return [
    ...streamBlockers({ ...cluster, streams: cluster.streams.filter(isHere) }, domain, { complete: true }),
    ...consumerBlockers(cluster, consumers.filter(isHere), domain),
    ...unhealthyAmong([{ name, health }]),
  ];
}

/**
 * Whether a grant ends without being asked to. That of a page ends with the restart. A script may restart its server twice,
 * so its grant has to expire. Neither ends while the server is away or behind.
 */
export function hasLapsed(grant: StopGrant, model: ClusterModel, isExpired: boolean): boolean {
  if (!isPictureCurrent(model)) return false;
  const metas = [...model.metas.values()];
  const server = model.servers.get(grant.server);
  const isOwn = ({ domain }: MetaGroup) => server === undefined || server.domain === domain;
  if (server === undefined || isNotResponding(server.presence))
    return metas.some(isOwn) && metas.filter(isOwn).every((meta) => isRemoved(grant.server, meta));
  const isDue = isExpired || (grant.holder === pageHolder && server.id !== grant.process);
  return isDue && recoveryBlockers(evacuationClusterOf(model), [...model.consumers.values()], server).length === 0;
}
