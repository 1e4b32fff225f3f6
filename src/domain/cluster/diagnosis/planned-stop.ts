import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isOutOfService } from '#domain/cluster/model/presence.ts';
import type { FindingCode } from './codes.ts';
import type { Finding } from './finding.ts';
import { isSetAside, type Incident, type MutedServer, type PlannedStop, type Triage } from './incident.ts';
import { serverDownId } from './subjects.ts';

/** What any stop of one server brings, and its return. */
const ordinary: readonly FindingCode[] = [
  ...(['serverLeaving', 'serverStopped', 'serverSilent', 'serverAbsent', 'serverUnheard', 'serverUnhealthy'] as const),
  ...(['streamReduced', 'replicaDetached', 'replicaBehind'] as const),
  ...(['metaOneShort', 'metaPeerGone', 'metaPeerBehind'] as const),
];
/** Expected only of the streams and consumers that were named. */
const outages: readonly FindingCode[] = ['streamUnreachable', 'streamNoQuorum', 'consumerUnavailable'];

/** Whether all that is open in an incident was foreseen, and is due to this stop alone. */
export function isForeseen(stop: PlannedStop, incident: Incident, all: Iterable<Incident>): boolean {
  const otherCauses = [...all].flatMap(({ id, findings: [cause] }) =>
    id !== incident.id && cause.phase === 'open' && cause.severity !== 'advice' ? [cause.id] : [],
  );
  return incident.findings.every(
    (finding) =>
      finding.phase !== 'open' ||
      (isExpected(stop, finding) && !finding.causedBy.some((id) => otherCauses.includes(id))),
  );
}

function isExpected({ assets }: PlannedStop, { code, subjects, count }: Finding): boolean {
  if (!outages.includes(code)) return ordinary.includes(code);
  return (
    count <= assets.length &&
    subjects.every(
      (one) =>
        (one.kind === 'stream' && assets.includes(one.stream)) ||
        (one.kind === 'consumer' && assets.includes(one.consumer)),
    )
  );
}

/** The server is back and its findings have cleared, or its new process has failed too. */
export function isOver(
  { server, process }: PlannedStop,
  servers: ClusterModel['servers'],
  incidents: Iterable<Incident>,
): boolean {
  const now = servers.get(server);
  if (now?.id == null || now.id === process) return false;
  return isOutOfService(now.presence) || incidentOfServer(server, incidents)?.phase !== 'open';
}

/** The decisions must have been applied to `incidents`. */
export function mutedServersOf(decisions: Iterable<Triage>, incidents: readonly Incident[]): readonly MutedServer[] {
  return [...decisions].flatMap((triage) => {
    if (triage.kind !== 'muted' || triage.planned === undefined) return [];
    const { server } = triage.planned;
    const incident = incidentOfServer(server, incidents);
    return { server, until: triage.until, isLifted: incident?.phase === 'open' && !isSetAside(incident) };
  });
}

/** The unresolved incident whose cause is that this server is out of service. */
function incidentOfServer(server: ServerName, incidents: Iterable<Incident>): Incident | undefined {
  return [...incidents].find(({ phase, findings }) => phase !== 'resolved' && findings[0].id === serverDownId(server));
}
