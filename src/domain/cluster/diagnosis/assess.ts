import { serverName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { Assessment, ServerAssessment } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { Cut } from '#domain/cluster/model/usable-votes.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { damagedServers, isOfStream, type Comparisons } from '#domain/cluster/verification/comparison.ts';
import { findingsBearing } from './bearing.ts';
import type { Finding, FindingSubject } from './finding.ts';
import type { Incident } from './incident.ts';

export interface AssessmentSources {
  /** The latest model, which the next one follows within a second. */
  readonly model: ClusterModel;
  readonly topology: TopologyModel | null;
  readonly comparisons: Comparisons;
  readonly incidents: readonly Incident[];
  /** A finding itself carries only its first few subjects. */
  readonly subjectsOf: (finding: Finding) => readonly FindingSubject[];
}

/** The missing routes, the replicas that a verification has found damaged, and the poor leaders. */
export function assess(sources: AssessmentSources): Assessment {
  const open = sources.incidents.flatMap(({ findings }) => findings).filter(({ phase }) => phase === 'open');
  const servers = new Map<ServerName, ServerAssessment>();
  for (const cut of [...missingRoutes(sources), ...open.flatMap(oneWayRoutes)])
    for (const name of cut) {
      const others = new Set([...(servers.get(name)?.cutOffFrom ?? []), ...cut.filter((end) => end !== name)]);
      servers.set(name, { cutOffFrom: [...others].sort() });
    }
  for (const subject of findingsBearing(sources.incidents, 'poorLeader', 'unreliable').flatMap(sources.subjectsOf))
    if (subject.kind === 'server') servers.set(subject.server, { ...servers.get(subject.server), isPoorLeader: true });
  return { servers, damage: new Map(damageByComparison(sources).filter(([, damaged]) => damaged.length > 0)) };
}

/**
 * A server that does not respond to Conclave may still run, cut off from the server to which Conclave is connected. If some
 * servers have a route to it, those that have none count as cut off too.
 */
function missingRoutes({ topology, model }: AssessmentSources): readonly Cut[] {
  const routes = (topology?.links ?? []).flatMap(({ kind, state, from, to }) =>
    kind === 'route' && to !== null ? [{ state, ends: [from, to] as const }] : [],
  );
  const responds = (name: ServerName) => isResponding(model.servers.get(name)?.presence ?? { kind: 'unknown' });
  const stillListed = new Set(routes.flatMap(({ state, ends }) => (state === 'oneEnd' ? ends : [])));
  return routes.flatMap(({ state, ends }) => {
    if (state === 'missing' || state === 'oneWay') return ends.every(responds) ? [ends] : [];
    return state === 'ended' && ends.some((name) => !responds(name) && stillListed.has(name)) ? [ends] : [];
  });
}

/** Both ends still list such a route, so only its finding tells of it. */
function oneWayRoutes({ code, values }: Finding): readonly Cut[] {
  if (code !== 'routeOneWay') return [];
  const [leader] = serversIn(values['leader']);
  return leader === undefined ? [] : serversIn(values['followers']).map((follower) => [leader, follower]);
}

type Damage = readonly [StreamKey, readonly ServerName[]];

function damageByComparison({ comparisons, model }: AssessmentSources): readonly Damage[] {
  const found: Damage[] = [];
  for (const [key, comparison] of comparisons) {
    const stream = comparison.faults.length > 0 ? model.streams.get(key) : undefined;
    if (stream && isOfStream(comparison, stream)) found.push([key, damagedServers(comparison)]);
  }
  return found;
}

function serversIn(value: Finding['values'][string] | undefined): readonly ServerName[] {
  return [value].flat().flatMap((name) => (typeof name === 'string' ? [serverName(name)] : []));
}
