import type { ServerId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { LinkReports, StampedReport } from '#domain/cluster/facts/link-reports.ts';
import type { HealthMark, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { maxLinkReportAge } from './period.ts';
import type { LinkEndStatus, LinkKind, TopologyLinkState } from './topology-model.ts';

/** The inputs for one topology model. */
export interface TopologySource {
  readonly reports: LinkReports;
  readonly servers: ReadonlyMap<ServerName, ServerModel>;
  readonly now: LocalMs;
}

/** Resolves an id or name to a server; `null` if neither is given. An unknown name is returned as it is. */
export function remoteOf({ reports }: TopologySource, id: ServerId | null, name: ServerName | null): ServerName | null {
  return (id === null ? undefined : reports.names.get(id)) ?? name;
}

/** A server's report, if the server responds and the report is recent. */
export function freshReport<T>(
  { servers, now }: TopologySource,
  reports: ReadonlyMap<ServerName, StampedReport<T>>,
  name: ServerName,
): StampedReport<T> | null {
  const report = reports.get(name);
  const server = servers.get(name);
  if (!report || server?.presence.kind !== 'answering' || report.stamp.id !== server.id) return null;
  return now - report.stamp.at <= maxLinkReportAge(servers.size) ? report : null;
}

/** One server's view of a connection. `lists`: whether its fresh report includes it; `null` without one. */
export function endStatus({ servers }: TopologySource, name: ServerName | null, lists: boolean | null): LinkEndStatus {
  const server = name === null ? undefined : servers.get(name);
  if (!server) return 'outside';
  if (lists !== null) return lists ? 'listed' : 'absent';
  return isNotResponding(server.presence) ? 'silent' : 'untold';
}

/** Whether an entry refers to the server's current run: the old connection may be listed briefly after a restart. */
export function isCurrentRun({ servers }: TopologySource, name: ServerName, id: ServerId | null): boolean {
  const known = servers.get(name)?.id ?? null;
  return id === null || known === null || id === known;
}

/**
 * A gateway connection belongs to the dialling server: if that has none, it is missing, even if the remote cluster
 * cannot be polled.
 */
export function stateOf(kind: LinkKind, [a, b]: readonly [LinkEndStatus, LinkEndStatus]): TopologyLinkState {
  if (a === 'listed' || b === 'listed') {
    const other = a === 'listed' ? b : a;
    if (other === 'listed') return 'both';
    return other === 'absent' ? 'oneWay' : 'oneEnd';
  }
  if (a === 'absent' && (b === 'absent' || (kind === 'gateway' && b !== 'silent'))) return 'missing';
  return [a, b].includes('absent') && [a, b].includes('silent') ? 'ended' : 'unknown';
}

/**
 * Servers do not forward from one route or gateway to another, so a missing link cuts two servers off from each other:
 * critical. Links to an unresponsive server are unknown. A leaf node in another system account never responds to
 * Conclave, but the hub that lists it measures its round-trip time.
 */
export function markOf(
  kind: LinkKind,
  state: TopologyLinkState,
  reports: readonly [LinkEndStatus, LinkEndStatus],
): HealthMark {
  switch (state) {
    case 'both':
      return 'ok';
    case 'oneEnd':
      return kind !== 'route' && reports.includes('outside') ? 'ok' : 'unknown';
    case 'oneWay':
      return 'warn';
    case 'missing':
      return 'crit';
    case 'ended':
    case 'unknown':
      return 'unknown';
  }
}
