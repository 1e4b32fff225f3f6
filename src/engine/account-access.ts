import type { Collector } from '../collect/collector';
import type { AccessReport, AccountConnectionInfo } from '../domain/session/access/account-route';

/** How each account's API is reached: under the prefix `pattern`, or over one of its own `connections`. */
export function accessReport(
  collector: Collector,
  pattern: string,
  connections: readonly AccountConnectionInfo[],
): AccessReport {
  const accounts = collector.reaches(connections).map((reach) => ({
    ...reach,
    own: connections.find(({ account }) => account === reach.id) ?? null,
  }));
  return { pattern, accounts };
}
