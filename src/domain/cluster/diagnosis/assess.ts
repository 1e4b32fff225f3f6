import { compare, subtract } from '../../base/count';
import { serverName, type ServerName, type StreamKey } from '../../base/ids';
import type { Assessment, ServerAssessment } from '../model/assessment';
import type { ClusterModel, StreamModel } from '../model/cluster-model';
import { isResponding } from '../model/presence';
import type { Cut } from '../model/usable-votes';
import type { TopologyModel } from '../topology/topology-model';
import { damagedServers, isOfStream, type Comparisons } from '../verification/comparison';
import { findingsBearing } from './bearing';
import type { Finding, FindingSubject } from './finding';
import type { Incident } from './incident';

export interface AssessmentSources {
  /** The latest model, which the next one follows within a second. */
  readonly model: ClusterModel;
  readonly topology: TopologyModel | null;
  readonly comparisons: Comparisons;
  readonly incidents: readonly Incident[];
  /** A finding itself carries only its first few subjects. */
  readonly subjectsOf: (finding: Finding) => readonly FindingSubject[];
}

/** The missing routes, the damaged replicas and the poor leaders. */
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
  const byFigures = open.flatMap((finding) => damageByFigures(finding, sources));
  // A comparison of the messages knows better than the figures, and so comes last.
  const damage = new Map([...byFigures, ...damageByComparison(sources)]);
  return { servers, damage: new Map([...damage].filter(([, damaged]) => damaged.length > 0)) };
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

function damageByFigures(finding: Finding, { model, subjectsOf }: AssessmentSources): readonly Damage[] {
  if (finding.code !== 'replicasDiffer') return [];
  return subjectsOf(finding).flatMap((subject): readonly Damage[] => {
    const stream = subject.kind === 'stream' ? model.streams.get(subject.stream) : undefined;
    return stream ? [[stream.key, lackingSide(stream, finding)]] : [];
  });
}

/** The finding names the smaller of two sides. The damaged one is that which has lost more of the messages that it stored. */
function lackingSide({ replicas }: StreamModel, { values }: Finding): readonly ServerName[] {
  const named = serversIn(values['servers']);
  const reports = replicas.flatMap(({ server, state }) =>
    server === null || state === null ? [] : [{ server, removed: subtract(state.lastSeq, state.messages) }],
  );
  const isFullest = (server: ServerName) => Number(server === values['fullest']);
  const [fullest] = reports.toSorted(
    (a, b) => compare(a.removed, b.removed) || isFullest(b.server) - isFullest(a.server),
  );
  const isNamedSideFuller = fullest !== undefined && named.includes(fullest.server);
  return reports.map(({ server }) => server).filter((server) => named.includes(server) !== isNamedSideFuller);
}

function serversIn(value: Finding['values'][string] | undefined): readonly ServerName[] {
  return [value].flat().flatMap((name) => (typeof name === 'string' ? [serverName(name)] : []));
}
