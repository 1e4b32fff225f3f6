import type { DomainName } from '../../base/ids';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import { isMetaHidden } from '../../cluster/model/hidden-meta';
import { standaloneServers } from '../../cluster/model/standalone-servers';
import type { RefusalReason } from '../commands/refusal';

/** Why configurations in a domain cannot be changed, or `null`. Changes need a meta leader or a standalone server. */
export function administrationRefusal(model: ClusterModel, domain: DomainName): RefusalReason | null {
  const { listing } = model.summary;
  if (listing) return listing.failure ? 'noMetaLeader' : null;
  const meta = model.metas.get(domain);
  if (meta !== undefined) return meta.leadership.kind === 'led' ? null : 'noMetaLeader';
  const isSingle = standaloneServers(model).some((name) => model.servers.get(name)?.domain === domain);
  return isSingle || isMetaHidden(model, domain) ? null : 'noMetaLeader';
}
