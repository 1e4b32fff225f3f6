import type { LocalMs } from '#domain/base/time.ts';
import type { SessionHistory } from '#engine/modules/history/module.ts';

/** Keeps the history of each cluster across restarts. It reports its own failures, since a session can do without it. */
export interface HistoryStore {
  /** Restores what earlier runs saved for the cluster into `history`, and saves it from then on. */
  keep(cluster: string, history: SessionHistory): HistoryKeeper;
}

/** Only called while the history is certain to be that of the keeper's cluster. */
export interface HistoryKeeper {
  /** Saves what is due. Called for each model, so at least once a second. */
  tick(now: LocalMs): void;
  /** Saves everything that has changed, because this may be the last chance. */
  flush(now: LocalMs): void;
}
