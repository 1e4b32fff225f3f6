import type { DomainName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isMetaHidden } from '#domain/cluster/model/hidden-meta.ts';
import { standaloneServers } from '#domain/cluster/model/standalone-servers.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';

/** Why configurations in a domain cannot be changed, or `null`. Changes need a meta leader or a standalone server. */
export function administrationRefusal(model: ClusterModel, domain: DomainName): RefusalReason | null {
  const { listing } = model.summary;
  if (listing) return listing.failure ? 'noMetaLeader' : null;
  if (model.metas.has(domain)) return metaLeaderRefusal(model, domain);
  const isSingle = standaloneServers(model).some((name) => model.servers.get(name)?.domain === domain);
  return isSingle || isMetaHidden(model, domain) ? null : metaLeaderRefusal(model, domain);
}

/** Why the meta leader of a domain cannot be asked, or `null`. A site that is cut off may well have one. */
export function metaLeaderRefusal({ metas, servers }: ClusterModel, domain: DomainName): RefusalReason | null {
  if (metas.get(domain)?.leadership.kind === 'led') return null;
  const own = [...servers.values()].filter((one) => one.domain === domain && one.jetstream !== false);
  return own.some(({ presence }) => isResponding(presence)) ? 'noMetaLeader' : 'domainSilent';
}
