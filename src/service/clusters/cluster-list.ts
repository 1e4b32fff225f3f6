import { worstState } from '../../domain/cluster/diagnosis/worst-state';
import type { ListedCluster } from '../../domain/session/installation/served-clusters';
import type { ServedCluster } from '../served-cluster';

/** The state of each cluster, from what the service knows anyway. Sends nothing to them. */
export function listClusters(clusters: readonly ServedCluster[]): readonly ListedCluster[] {
  return clusters.map(({ id, label, holder: { view, status } }) => {
    const isConnected = status.link === 'live';
    const row = view?.cluster ?? null;
    const names = { id, label: label ?? id, name: row?.name ?? null, key: row?.key ?? null };
    return { ...names, isConnected, ...worstState(isConnected ? row : null) };
  });
}
