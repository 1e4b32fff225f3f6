import type { DomainName } from '../../base/ids';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import { standaloneServers } from '../../cluster/model/standalone-servers';
import type { RefusalReason } from '../commands/refusal';

/** What keeps configurations in a domain from being changed; `null`: nothing does. Its meta leader changes them, or a single server its own. */
export function administrationRefusal(model: ClusterModel, domain: DomainName): RefusalReason | null {
  const meta = model.metas.get(domain);
  if (meta !== undefined) return meta.leadership.kind === 'led' ? null : 'noMetaLeader';
  const isSingle = standaloneServers(model).some((name) => model.servers.get(name)?.domain === domain);
  return isSingle ? null : 'noMetaLeader';
}
