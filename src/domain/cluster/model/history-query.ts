import type { Period } from '../../../lib/period';
import type { AccountId } from '../../base/ids';
import type { DurationMs } from '../../base/time';
import type { ClusterPart } from './cluster-part';

/** How far back the service keeps charts, events and findings. */
export const historyLength: DurationMs = 14 * 24 * 3_600_000;

/** Selects from past events and incidents. What is omitted does not narrow them. */
export interface HistoryQuery {
  readonly part?: ClusterPart;
  readonly account?: AccountId;
  readonly period?: Period;
  /** The id of one event. */
  readonly event?: string;
}
