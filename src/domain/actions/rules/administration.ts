import type { DomainName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isMetaHidden } from '#domain/cluster/model/hidden-meta.ts';
import { standaloneServers } from '#domain/cluster/model/standalone-servers.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';

/** Why configurations in a domain cannot be changed, or `null`. Changes need a meta leader or a standalone server. */
export function administrationRefusal(model: ClusterModel, domain: DomainName): RefusalReason | null {
  const { listing } = model.summary;
  if (listing) return listing.failure ? 'noMetaLeader' : null;
  const meta = model.metas.get(domain);
  if (meta !== undefined) return meta.leadership.kind === 'led' ? null : 'noMetaLeader';
  const isSingle = standaloneServers(model).some((name) => model.servers.get(name)?.domain === domain);
  return isSingle || isMetaHidden(model, domain) ? null : 'noMetaLeader';
}
