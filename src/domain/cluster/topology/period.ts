import type { DurationMs } from '#domain/base/time.ts';

/**
 * Up to this many servers, polling all links is cheap: 20 servers have about 2,000 connections, 0.7 MB before
 * compression.
 */
export const smallClusterSize = 20;

/**
 * The link polling interval while the topology is viewed (ms). No event announces a cut route; in a small cluster it is
 * seen within 4 s. Connections grow with the square of the server count.
 */
export function topologyPeriod(servers: number): DurationMs {
  if (servers <= smallClusterSize) return 3000;
  return servers <= 2 * smallClusterSize ? 15_000 : 30_000;
}

/** Link reports older than this (ms) are stale. */
export function maxLinkReportAge(servers: number): DurationMs {
  return 3 * topologyPeriod(servers);
}
