import type { DurationMs } from '#domain/base/time.ts';
import type { PollBudget, PollCost } from '#collect/rounds/budget.ts';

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

/** The most consumers on one page of a list. */
export const consumersPerPage = 256;

/** Of listing the consumers of streams that have this many each. `each`: the size of one, by default a usual one. */
export function consumerTraffic(counts: readonly number[], each = 1000): ApiTraffic {
  return {
    requests: counts.reduce((sum, count) => sum + Math.ceil(count / consumersPerPage), 0),
    bytes: counts.reduce((sum, count) => sum + count * each, 0),
  };
}

export function trafficOf(payloads: readonly Uint8Array[]): ApiTraffic {
  return { requests: payloads.length, bytes: payloads.reduce((sum, { length }) => sum + length, 0) };
}
