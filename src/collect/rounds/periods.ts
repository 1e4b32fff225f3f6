import type { DurationMs } from '#domain/base/time.ts';
import { shortestPeriods } from '#domain/replies/observation.ts';
import type { PollCost } from './budget.ts';

/** Above this many stream replicas (1,000 R3 streams), accounts are polled one by one. */
export const maxReplicasPerRequest = 3000;

/** Intervals between polls, as far as the budget allows (ms). */
export const periods = {
  liveness: 2000,
  summary: 5000,
  summaryHidden: 30_000,
  placement: shortestPeriods.streams,
  configuration: shortestPeriods.consumers,
  consumerList: 5000,
  details: 2000,
  names: 60_000,
  namesWhileSilent: 10_000,
  health: 30_000,
  healthWhileUnwell: 5000,
} as const satisfies Record<string, DurationMs>;

/** How long a connection counts as new, because its streams may be needed to identify the cluster (ms). */
export const newConnectionMs: DurationMs = 60_000;

/** How long the elections take that follow a server's coming or going (ms). */
export const electionTime: DurationMs = 10_000;

/** How long a server that has returned may take to rejoin its groups (ms). */
export const rejoiningMs: DurationMs = 300_000;

/** A poll that no page waits for takes only this share of the budget to run more often than it must. */
const backgroundShare = 0.05;

export function backgroundPeriod(cost: PollCost, shortest: DurationMs): DurationMs {
  return Math.min(Math.max(shortest, cost / backgroundShare), 4 * shortest);
}
