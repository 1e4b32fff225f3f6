import { compareNames } from '#lib/compare-names.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { StreamingFacts } from './facts.ts';
import { judgeMember, silentMember } from './members.ts';
import { serviceOf } from './service.ts';
import { channelsOf, partitionsOf, sharesOf } from './shares.ts';
import { isOfOtherCluster, sightingsOf } from './sightings.ts';
import { withoutPredecessors } from './succession.ts';
import type { MonitorStatus, StreamingMember, StreamingService, StreamingSystem } from './system.ts';

/** `previous` gives the service its age, and keeps a cluster id that was found when another one appears. */
export function assembleSystem(facts: StreamingFacts, previous: StreamingSystem | null, now: LocalMs): StreamingSystem {
  const { address, link } = facts;
  const reported = reportedClusterIds(facts);
  const clusterId = clusterIdOf(facts, previous);
  const isAnswering = clusterId !== null && facts.ping?.result === 'replied';
  const seenClusterIds = [...new Set(isAnswering ? [...reported, clusterId] : reported)].sort(compareNames);
  const isUnseen = seenClusterIds.length > 0 && (clusterId === null || !seenClusterIds.includes(clusterId));
  const judged = isUnseen
    ? []
    : withoutPredecessors(sightingsOf(facts, clusterId).map((one) => judgeMember(one, facts)));
  const service: StreamingService =
    isUnseen && clusterId !== null && (facts.ping !== null || link.state !== 'live')
      ? { kind: 'unserved', reason: 'wrongClusterId', since: now }
      : isUnseen
        ? { kind: 'unknown', since: now }
        : serviceOf(facts, judged, seenClusterIds.length, now);
  const shares = sharesOf(judged);
  const monitors = facts.monitors.map((monitor): MonitorStatus => {
    const isOther = clusterId !== null && monitor.server && (isUnseen || isOfOtherCluster(monitor, facts, clusterId));
    const failure = monitor.failure?.kind ?? (isOther === true ? 'otherClusterId' : null);
    return { url: monitor.url, failure, respondedAt: monitor.server?.at ?? null };
  });
  const members = judged.map(({ member }) => member);
  const before = previous !== null && previous.at >= facts.watchedSince ? previous.service : null;
  return {
    ...{ address, at: now, clusterId, seenClusterIds, monitors },
    ...{ link: link.state, problem: link.problem, hasConnected: link.hasConnected },
    service: before && stateOf(before) === stateOf(service) ? { ...service, since: before.since } : service,
    members: [...members, ...unseenFrozen(service, members, monitors)].sort((a, b) => compareNames(a.name, b.name)),
    partitions: partitionsOf(shares).toSorted((a, b) => compareNames(a.member, b.member)),
    channels: channelsOf(shares, facts),
  };
}

export function clusterIdOf(facts: StreamingFacts, previous: StreamingSystem | null): string | null {
  const [only = null, ...others] = reportedClusterIds(facts);
  return facts.address.clusterId ?? previous?.clusterId ?? (others.length === 0 ? only : null);
}

function reportedClusterIds({ heartbeats, processes, monitors }: StreamingFacts): ReadonlySet<string> {
  const reports = [...heartbeats, ...(processes ?? []), ...monitors.map(({ server }) => server)];
  return new Set(reports.flatMap((report) => report?.clusterId ?? []));
}

function stateOf(service: StreamingService): string {
  return service.kind === 'unserved' ? service.reason : service.kind;
}

function unseenFrozen(
  service: StreamingService,
  members: readonly StreamingMember[],
  monitors: readonly MonitorStatus[],
): readonly StreamingMember[] {
  if (stateOf(service) !== 'activeFrozen' || members.some(({ role }) => role === 'frozen')) return [];
  return monitors
    .filter(({ failure, respondedAt }) => failure === 'silent' && respondedAt === null)
    .map(({ url }) => silentMember(url));
}
