import { approximate } from '#domain/base/count.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';

export interface Traffic {
  /** Messages per second. */
  readonly rate: number;
  /** Bytes per stored message. */
  readonly size: number;
}

/** The average since the oldest stored message. `null` if there is none, or it is too young to tell. */
export function measuredTraffic({
  state,
  asOf,
  clockShift,
}: Pick<StreamModel, 'state' | 'asOf' | 'clockShift'>): Traffic | null {
  if (state?.firstTime == null || asOf === null || state.messages === 0) return null;
  const seconds = (asOf - state.firstTime - clockShift) / 1000;
  if (seconds < 10) return null;
  const stored = approximate(state.lastSeq) - approximate(state.firstSeq) + 1;
  return { rate: stored / seconds, size: approximate(state.bytes) / approximate(state.messages) };
}
