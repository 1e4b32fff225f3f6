import type { LocalMs } from '../domain/base/time';

/** What is kept of one cluster between runs. The parts change at different rates, so each is saved on its own. */
export interface SavedHistory {
  /** When Conclave was last known to be running. */
  readonly alive: LocalMs;
}

/** Keeps the history of each cluster across restarts. Reports its own failures, because history is not essential. */
export interface HistoryStore {
  /** Parts that were never saved, or cannot be read, are left out. */
  load(cluster: string): Promise<Partial<SavedHistory>>;
  /** Replaces the given parts in the background. */
  save(cluster: string, parts: Partial<SavedHistory>): void;
}
