import type { ServerName } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import { uptime } from '../../replies/statsz';
import type { ClusterFacts, ServerFacts } from '../facts/facts';
import { contactStatus } from '../raft/replica-status';

/** After its start a server is counted as offline until its first broadcast has come around (ms). */
const startupGrace: DurationMs = 5000;

/** What leaders of meta groups last said of their members, by name. */
export type PeerReports = ReadonlyMap<ServerName, { readonly at: LocalMs; readonly offline: boolean }>;

/**
 * Whom the leaders hear and count as offline all the same: peers do that with a server in lame duck mode, and place no copy
 * there. It tells a page that came after the announcement, or missed it.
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

/** Is it this run of the server that its peers count as offline? */
export function isCountedOffline({ name, statsz: [latest] }: ServerFacts, reports: PeerReports): boolean {
  const report = reports.get(name);
  if (report?.offline !== true || latest === undefined) return false;
  return report.at - (latest.stamp.at - uptime(latest.reply.load, latest.reply.server)) > startupGrace;
}
