import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { upSinceOf, type ClusterFacts, type ServerFacts } from '#domain/cluster/facts/facts.ts';
import { contactStatus } from '#domain/cluster/raft/replica-status.ts';

/** A server that has just started is flagged offline until its first broadcast arrives (ms). */
const startupGrace: DurationMs = 5000;

/** The meta leaders' latest reports on their peers, by name. */
export type PeerReports = ReadonlyMap<ServerName, { readonly at: LocalMs; readonly offline: boolean }>;

/**
 * Finds peers that the leader sees but flags as offline. Servers do that for a peer in lame duck mode, and place no
 * replicas on it. This detects the mode if the page missed the announcement.
 */
export function peerReports({ servers }: ClusterFacts): PeerReports {
  const reports = new Map<ServerName, { at: LocalMs; offline: boolean }>();
  for (const { name: leader, meta } of servers.values()) {
    if (meta?.value?.leader !== leader) continue;
    for (const row of meta.value.replicas ?? []) {
      if (row.name === null || (reports.get(row.name)?.at ?? 0) > meta.stamp.at) continue;
      reports.set(row.name, { at: meta.stamp.at, offline: row.offline && contactStatus(row).kind === 'fresh' });
    }
  }
  return reports;
}

/** Whether the offline flag refers to the server's current run. */
export function isCountedOffline({ name, statsz: [latest] }: ServerFacts, reports: PeerReports): boolean {
  const report = reports.get(name);
  if (report?.offline !== true || latest === undefined) return false;
  return report.at - upSinceOf(latest) > startupGrace;
}
