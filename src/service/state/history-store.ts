import { join } from 'node:path';
import type { HistoryStore } from '#engine/storage/history-store.ts';
import { HistoryFiles } from './history-files.ts';
import { FileHistoryKeeper } from './history-keeper.ts';

/** Keeps each cluster's history in `<stateFolder>/history`. `settled` resolves once nothing is left to write. */
export function fileHistoryStore(
  stateFolder: string,
  warn: (text: string) => void,
): HistoryStore & { settled(): Promise<void> } {
  const files = new HistoryFiles(join(stateFolder, 'history'), warn);
  return {
    keep: (cluster, history) => new FileHistoryKeeper(files, cluster, history),
    settled: () => files.settled(),
  };
}
