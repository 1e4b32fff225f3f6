import type { Period } from '#lib/period.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterPart } from './cluster-part.ts';

/** How far back the service keeps charts, events and findings. */
export const historyLength: DurationMs = 14 * 24 * 3_600_000;

/** Selects from past events and incidents. What is omitted does not narrow them. */
export interface HistoryQuery {
  readonly part?: ClusterPart;
  readonly account?: AccountId;
  readonly period?: Period;
  /** Narrows nothing, but marks the outages in which it matches a stream, also one that pages do not get. */
  readonly text?: string;
  /** The id of one event. */
  readonly event?: string;
}
