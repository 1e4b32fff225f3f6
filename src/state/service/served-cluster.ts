import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { labelledName, type ClusterTag } from '#domain/session/installation/served-clusters.ts';
import { clusterPrefix } from '#state/cluster-path.ts';
import { useSelected } from '#state/engine/use-topic.ts';
import { moveWithInput } from '#state/stored/kept-input.ts';

/** `null`: there is no service, or it has not said yet. */
export const servedCluster = createStore<ClusterTag | null>(() => null);

export function useServedCluster(): ClusterTag | null {
  return useStore(servedCluster);
}

/** What tells this cluster from the service's others. `null`: there are none. */
export function useContextLabel(): string | null {
  return useStore(servedCluster, (tag) => tag?.label ?? null);
}

/** What to call the cluster: its name, or "label (name)" if the service has several. `null`: not known yet. */
export function useClusterLabel(): string | null {
  const name = useSelected('cluster', {}, ({ rows }) => rows[0]?.name ?? null);
  return labelledName(useContextLabel(), name);
}

/**
 * Call with what each socket says it leads to. A page outside any cluster's path that finds several clusters, or another
 * than before, moves to the path of the one it has shown so far. Returns whether it stays, and so may use the socket.
 */
export function acceptCluster(tag: ClusterTag): boolean {
  const { pathname, search, hash } = location;
  const { id } = servedCluster.getState() ?? tag;
  // Nobody attends a read-only document, so it follows a service whose only cluster has a new label.
  const isSame = id === tag.id || /\/(wall|embed)\.html$/u.test(pathname);
  if ((tag.label === null && isSame) || clusterPrefix(pathname) !== '') {
    servedCluster.setState(tag, true);
    return true;
  }
  moveWithInput(new URL(`clusters/${id}/${pathname.replace(/.*\//u, '')}${search}${hash}`, location.href));
  return false;
}
