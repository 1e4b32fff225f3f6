import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, ServerModel } from './cluster-model.ts';
import { isResponding } from './presence.ts';

/** JetStream servers outside any cluster: they respond and report no meta group. */
export function standaloneServers({ metas, servers }: Pick<ClusterModel, 'metas' | 'servers'>): readonly ServerName[] {
  return [...servers.values()].flatMap((one) => (!metas.has(one.domain) && runsJetStream(one) ? [one.name] : []));
}

export function runsJetStream({ presence, totals }: ServerModel): boolean {
  return isResponding(presence) && totals?.disabled === false;
}
