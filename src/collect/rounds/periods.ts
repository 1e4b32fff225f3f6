import type { DurationMs } from '../../domain/base/time';

/** Above this many stream replicas (1,000 R3 streams), accounts are polled one by one. */
export const maxReplicasPerRequest = 3000;

/** Intervals between polls (ms). */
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

/** How long a connection counts as new, because its streams may be needed to identify the cluster (ms). */
export const newConnectionMs: DurationMs = 60_000;

/** How long a server that has returned may take to rejoin its groups (ms). */
export const rejoiningMs: DurationMs = 300_000;

/**
 * This poll includes consumers and is about ten times as large as placement. In a small cluster it runs often enough to
 * spot consumer problems, and more often while their list is on screen.
 */
export function configurationPeriod(replicaCount: number, isListed = false): DurationMs {
  if (replicaCount <= maxReplicasPerRequest / 10) return isListed ? 5000 : 15_000;
  return isListed && replicaCount <= maxReplicasPerRequest ? 15_000 : 60_000;
}

/** Scales with the number of replicas, as the cost of a poll does. */
export function placementPeriod(replicaCount: number): DurationMs {
  if (replicaCount <= maxReplicasPerRequest) return 5000;
  return replicaCount <= 5 * maxReplicasPerRequest ? 15_000 : 30_000;
}
