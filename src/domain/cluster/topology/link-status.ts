import type { ServerId, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { LinkReports, StampedReport } from '../facts/link-reports';
import type { HealthMark, ServerModel } from '../model/cluster-model';
import { isNotResponding } from '../model/presence';
import { maxLinkReportAge } from './period';
import type { LinkEndStatus, LinkKind, TopologyLinkState } from './topology-model';

/** What one picture of the topology is made of. */
export interface TopologySource {
  readonly reports: LinkReports;
  readonly servers: ReadonlyMap<ServerName, ServerModel>;
  readonly now: LocalMs;
}

/** Who an id or a name stands for; `null`: neither is told. A name nobody knows stands for itself. */
export function remoteOf({ reports }: TopologySource, id: ServerId | null, name: ServerName | null): ServerName | null {
  return (id === null ? undefined : reports.names.get(id)) ?? name;
}

/** The word of a server that counts: it answers, and said it lately. */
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

/** What a server says of one connection, `lists` being what its fresh word holds; `null`: it has none. */
export function endStatus({ servers }: TopologySource, name: ServerName | null, lists: boolean | null): LinkEndStatus {
  const server = name === null ? undefined : servers.get(name);
  if (!server) return 'outside';
  if (lists !== null) return lists ? 'listed' : 'absent';
  return isNotResponding(server.presence) ? 'silent' : 'untold';
}

/** Whether an entry is of the run that answers now: after a restart the old connection may be listed for a moment. */
export function isCurrentRun({ servers }: TopologySource, name: ServerName, id: ServerId | null): boolean {
  const known = servers.get(name)?.id ?? null;
  return id === null || known === null || id === known;
}

/** A gateway is the dialler's own: without one there is none, also where the far cluster cannot be asked. */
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
 * A server passes on what came over a route or gateway to no further one, so that a missing one cuts two servers off from
 * each other: critical. What hangs on a silent server is unknown; a leaf node of another system account never answers us,
 * and the hub that lists it measures its round trip.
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
