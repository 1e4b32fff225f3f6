import { join } from 'node:path';
import type { HistoryStore } from '#engine/storage/history-store.ts';
import { HistoryFiles } from './history-files.ts';
import { FileHistoryKeeper } from './history-keeper.ts';
import { readHistory } from './history-restore.ts';
import { WaitingHistory, type Wait } from './waiting-history.ts';

export interface FileHistoryStore extends HistoryStore {
  /** Keeps a cluster's history until a session does. `null`: one does already. */
  wait(cluster: string, wait: Wait): Promise<WaitingHistory | null>;
  /** Resolves once nothing is left to write. */
  settled(): Promise<void>;
}

/** Keeps each cluster's history in `<stateFolder>/history`, for one run of the service. */
export function fileHistoryStore(stateFolder: string, warn: (text: string) => void): FileHistoryStore {
  const files = new HistoryFiles(join(stateFolder, 'history'), warn);
  /** The clusters whose history this run has written, so that the time since then is no restart. */
  const kept = new Set<string>();
  let waiting: WaitingHistory | null = null;
  return {
    keep(cluster, history) {
      waiting?.stop(history.since);
      const isRestart = !kept.has(cluster);
      kept.add(cluster);
      return new FileHistoryKeeper(files, cluster, history, isRestart);
    },
    async wait(cluster, wait) {
      const earlier = await readHistory(files, cluster, Promise.resolve(null));
      if (kept.size > 0) return null;
      kept.add(cluster);
      return (waiting = new WaitingHistory(files, cluster, earlier, wait));
    },
    settled: () => files.settled(),
  };
}
