import type { ServerName } from '#domain/base/ids.ts';
import { processSince } from '#domain/cluster/model/identity.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import type { RuleSources } from './rule-input.ts';

/** The responding servers that started less than `restart-grace` ago. */
export function restartedServers({ model, thresholds }: Pick<RuleSources, 'model' | 'thresholds'>): Set<ServerName> {
  const grace = thresholdFor(thresholds, 'restart-grace');
  const restarted = new Set<ServerName>();
  for (const server of model.servers.values())
    if (server.presence.kind === 'answering' && processSince(server, model.now - grace) === 'replaced')
      restarted.add(server.name);
  return restarted;
}

/**
 * The reports that count in a group of `size` peers: without those of restarted servers if the others are a majority,
 * and otherwise all. For judging agreement only: a lost quorum is never excused.
 */
export function countingReports<Report extends { readonly server: ServerName | null }>(
  reports: readonly Report[],
  size: number,
  restarted: ReadonlySet<ServerName>,
): readonly Report[] {
  if (restarted.size === 0) return reports;
  const others = reports.filter(({ server }) => server === null || !restarted.has(server));
  return others.length >= quorumOf(size) ? others : reports;
}
