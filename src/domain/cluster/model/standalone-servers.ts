import type { ServerName } from '../../base/ids';
import type { ClusterModel } from './cluster-model';
import { isResponding } from './presence';

/** JetStream servers outside any cluster: they respond and report no meta group. */
export function standaloneServers({ metas, servers }: Pick<ClusterModel, 'metas' | 'servers'>): readonly ServerName[] {
  return [...servers.values()].flatMap(({ name, domain, presence, totals }) =>
    !metas.has(domain) && isResponding(presence) && totals?.disabled === false ? [name] : [],
  );
}
