import type { DurationMs } from '../../domain/base/time';
import type { PollBudget, PollCost } from '../rounds/budget';

/** Requests to an account's API, and the size of their replies. */
export interface ApiTraffic {
  readonly requests: number;
  readonly bytes: number;
}

/** A list passes through the meta leader, comes uncompressed, and is published again in an audit advisory. */
const timesSent = 3;
/** What handling a request is taken to be worth. */
const requestBytes = 4096;

export function apiCost(budget: PollBudget, { requests, bytes }: ApiTraffic, workMs: DurationMs = 0): PollCost {
  return budget.costOf(timesSent * bytes + requests * requestBytes, workMs);
}

export function trafficOf(payloads: readonly Uint8Array[]): ApiTraffic {
  return { requests: payloads.length, bytes: payloads.reduce((sum, { length }) => sum + length, 0) };
}
