import type { ServerName } from '../../base/ids';
import type { ClusterModel } from './cluster-model';
import { isResponding } from './presence';

/** Servers with JetStream that are in no cluster: they answer, and tell of no meta group. */
export function standaloneServers({ metas, servers }: Pick<ClusterModel, 'metas' | 'servers'>): readonly ServerName[] {
  return [...servers.values()].flatMap(({ name, domain, presence, totals }) =>
    !metas.has(domain) && isResponding(presence) && totals?.disabled === false ? [name] : [],
  );
}
