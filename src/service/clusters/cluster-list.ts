import { worstState } from '#domain/cluster/diagnosis/worst-state.ts';
import type { ListedCluster } from '#domain/session/installation/served-clusters.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';

export type ListedState = Omit<ListedCluster, 'id' | 'label'>;

export const unknownState = { isConnected: false, ...worstState(null) };

/** From what the service knows anyway. Sends nothing to the cluster. */
export function listedState({ view, status }: SessionHolder): ListedState {
  const row = view?.cluster ?? null;
  const state = status.link === 'live' ? { isConnected: true, ...worstState(row) } : unknownState;
  return { name: row?.name ?? null, key: row?.key ?? null, ...state };
}
