import type { DurationMs } from '../domain/base/time';

/** Above so many copies of streams (1,000 streams of three), the accounts are asked one by one. */
export const maxReplicasPerRequest = 3000;

/** Times between two polls (ms). */
export const periods = {
  liveness: 2000,
  summary: 5000,
  summaryHidden: 30_000,
  details: 2000,
  names: 60_000,
  namesWhileSilent: 10_000,
  health: 30_000,
  healthWhileUnwell: 5000,
} as const satisfies Record<string, DurationMs>;

/** A connection is new for as long as its streams may have to tell which cluster it is with (ms). */
export const newConnectionMs: DurationMs = 60_000;

/** With consumers, some ten times as large as placement: in a small cluster often enough to see what is wrong with them. */
export function configurationPeriod(replicaCount: number): DurationMs {
  return replicaCount <= maxReplicasPerRequest / 10 ? 15_000 : 60_000;
}

/** By the number of copies: the cost of a poll grows with them. */
export function placementPeriod(replicaCount: number): DurationMs {
  if (replicaCount <= maxReplicasPerRequest) return 5000;
  return replicaCount <= 5 * maxReplicasPerRequest ? 15_000 : 30_000;
}
