/** Whether a server is safe to stop. The engine decides that here, for the Maintenance page and for scripts alike. */
import type { ServerName } from '#domain/base/ids.ts';
import { findingsBearing } from '#domain/cluster/diagnosis/bearing.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { ConsumerModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { keyOfMove, movesOff } from '#domain/actions/leaders/leaders.ts';
import { damagedOn, peersOf } from '#domain/actions/preconditions/group.ts';
import { namedConsumer, namedStream, type Blocker, type NamedStream, type SelfReportedHealth } from './checklist.ts';
import { selfReportedHealthOf } from './self-reported-health.ts';
import { leadersStep, ledBy, type IsAccountReachable, type LeaderTerms, type StepWithId } from './steps.ts';
import { judgeGroups, type StopScene, type GroupJudgement } from './stop-blockers.ts';
import { isHeldBy, type StoredGrant } from './stop-grant.ts';
import { stopImpactOf, type NamedImpact } from './stop-impact.ts';
import { hasKeptUp } from './write-marks.ts';

export interface StopFacts extends Omit<StopScene, 'unreliable'>, LeaderTerms {
  /** Streams, consumers and routes have been read lately, and the rules have run. */
  readonly isRead: boolean;
  readonly areRoutesDenied: boolean;
  readonly incidents: readonly Incident[];
  readonly subjectsOf: (finding: Finding) => readonly FindingSubject[];
  readonly grant: StoredGrant;
  /** A run that changes streams, other than one that moves this server's leaders. */
  readonly otherRun: Progress | null;
  readonly leaderRun: Progress | null;
  readonly isReached: IsAccountReachable;
}

interface Progress {
  readonly done: number;
  readonly of: number;
}

/**
 * The stop is safe once nothing blocks it, the asker has accepted all that stops, the leaders have left or may stay, and the
 * asker holds the grant. Read the blockers with {@link blockersFor}.
 */
export interface StopDecision extends GroupJudgement, Pick<StopFacts, 'grant' | 'leaderRun'> {
  readonly server: ServerName;
  readonly stops: NamedImpact;
  /** Those of the streams in `stops` that are there only because a replica on another server is damaged. */
  readonly damaged: readonly NamedStream[];
  /** The streams whose replica on the server itself does not keep up. They do not hold up its stop, but its return. */
  readonly behind: readonly NamedStream[];
  readonly leaders: StepWithId<'leaders'>;
  /** The finding because of which the server may not start again. */
  readonly startRisk: Finding | null;
  readonly selfReported: SelfReportedHealth;
}

export function decideStop(facts: StopFacts, server: ServerModel): StopDecision {
  const { cluster, consumers, incidents, subjectsOf, otherRun, leaderRun } = facts;
  const unreliable = findingsBearing(incidents, 'unreliable').map((finding) => ({
    finding,
    subjects: subjectsOf(finding),
  }));
  const groups = judgeGroups({ ...facts, unreliable }, server);
  const { stops, damaged } = costsOf(facts, server);
  const blockers: readonly Blocker[] = [
    ...(otherRun === null ? [] : [{ kind: 'run', ...otherRun } as const]),
    ...findingsBearing(incidents, 'holdsAll').map((finding) => ({ kind: 'finding', finding }) as const),
    ...groups.blockers,
  ];
  const isUnknown = !facts.isRead || (blockers.length === 0 && !stops.isComplete);
  const leaders = leadersStep(cluster, server, facts.isReached, consumers, facts);
  const isLeaving = leaderRun !== null && leaders.state !== 'open' && isInService(server.presence);
  const isAboutServer = (finding: Finding) =>
    finding.count > subjectsOf(finding).length || subjectsOf(finding).some(({ name }) => name === server.name);
  const isBehindHere = ({ key, replicas }: StreamModel) =>
    replicas.some((replica) => replica.server === server.name && !hasKeptUp(facts.marks, key, replica));
  const others = cluster.servers.filter(
    ({ name, domain, presence }) => domain === server.domain && name !== server.name && isInService(presence),
  );
  return {
    server: server.name,
    blockers: isUnknown ? [...blockers, { kind: 'reading' }] : blockers,
    remarks: facts.areRoutesDenied ? [...groups.remarks, { kind: 'routesDenied' }] : groups.remarks,
    grant: facts.grant,
    stops,
    damaged,
    behind: cluster.streams.filter(isBehindHere).map(namedStream),
    leaders: isLeaving ? { ...leaders, state: 'busy' } : leaders,
    leaderRun,
    startRisk:
      findingsBearing(incidents, 'mayNotStart').find((one) => one.severity !== 'P3' && isAboutServer(one)) ?? null,
    selfReported: selfReportedHealthOf(others),
  };
}

/** What this page or script has to wait for. */
export function blockersFor({ server, grant, blockers }: StopDecision, holder: string): readonly Blocker[] {
  if (grant === 'unreadable') return [{ kind: 'grantUnreadable' }, ...blockers];
  return grant === null || isHeldBy(grant, server, holder) ? blockers : [{ kind: 'granted', grant }, ...blockers];
}

/** What stops with the server. That includes a group whose leader cannot leave first, if a damaged replica could then win. */
function costsOf(
  { cluster, consumers, isReached }: StopFacts,
  server: ServerModel,
): Pick<StopDecision, 'stops' | 'damaged'> {
  const impact = stopImpactOf(cluster, consumers, server);
  const damagedElsewhere = (stream: StreamModel) => damagedOn(stream).filter((name) => name !== server.name);
  const flawed = new Map(
    cluster.streams.filter((one) => damagedElsewhere(one).length > 0).map((one) => [one.key, one]),
  );
  const theirs = consumers.filter((one) => flawed.has(one.stream) && isLasting(one));
  const input = {
    servers: cluster.servers,
    streams: [...flawed.values()],
    consumers: theirs,
    rateOf: () => null,
    isReached,
  };
  const movable = new Set(movesOff(input, server.name).map(keyOfMove));
  const exposed = ledBy<StreamModel | ConsumerModel>(server, [...input.streams, ...theirs]).flatMap((group) => {
    const stream = flawed.get('stream' in group ? group.stream : group.key);
    return stream && !movable.has(group.key) && damagedElsewhere(stream).some((name) => peersOf(group).includes(name))
      ? [stream]
      : [];
  });
  const streams = [...new Set([...impact.streams, ...exposed])];
  const others = impact.consumers.filter(({ stream }) => !exposed.some(({ key }) => key === stream));
  return {
    stops: { ...impact, streams: streams.map(namedStream), consumers: others.map(namedConsumer) },
    damaged: streams.filter(({ key, replicas }) => flawed.has(key) && replicas.length > 2).map(namedStream),
  };
}
