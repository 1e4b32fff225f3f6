import type { ServerName } from '../../base/ids';
import type { ClusterModel } from './model';
import { isAnswering } from './presence';

/** Servers with JetStream that are in no cluster: they answer, and tell of no meta group. */
export function singleServers({ metas, servers }: Pick<ClusterModel, 'metas' | 'servers'>): readonly ServerName[] {
  return [...servers.values()].flatMap(({ name, domain, presence, totals }) =>
    !metas.has(domain) && isAnswering(presence) && totals?.disabled === false ? [name] : [],
  );
}
