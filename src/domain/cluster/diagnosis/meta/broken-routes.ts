import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { Leadership } from '#domain/cluster/raft/leadership.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { routeBrokenId } from '#domain/cluster/diagnosis/subjects.ts';
import { clustersOf, endsOf, isSettled, linkName, maxLinkGap, serverSubjects } from './link-ends.ts';
import { oneWayRoute } from './one-way-route.ts';

/** Servers redial a route within about 2 s (ms). */
const timeToRedial: DurationMs = 6000;

/** Running servers of one cluster cannot reach each other. All its broken routes are one finding. */
export function brokenRoutes(): FindingRule {
  /** The routes of each cluster that were last found missing, by key. */
  const lastMissing = new Map<ClusterName, ReadonlySet<string>>();
  return (input) => {
    const survey = input.links();
    const notUp = survey?.value.links.filter(({ kind, state }) => kind === 'route' && state !== 'both') ?? [];
    return clustersOf(input.model).flatMap<RuleResult>((cluster) => {
      const id = routeBrokenId(cluster);
      const own = notUp.filter(({ fromCluster }) => fromCluster === cluster);
      const missing = own.filter((link) => isMissing(input, link));
      const [first] = missing;
      if (survey === null || first === undefined) {
        const oneWay = oneWayRoute(input, cluster);
        const before = input.isRaised(id) ? lastMissing.get(cluster) : undefined;
        const isUnproven = before !== undefined && (survey === null || own.some(({ key }) => before.has(key)));
        if (!isUnproven) lastMissing.delete(cluster);
        return isUnproven && oneWay.length === 0 ? unknown(id) : oneWay;
      }
      lastMissing.set(cluster, new Set(missing.map(({ key }) => key)));
      return bad({
        id,
        code: 'routeMissing',
        severity: separatesLeader(input.model, missing) ? 'P1' : 'P2',
        subjects: serverSubjects(first.from, missing.flatMap(endsOf)),
        values: { routes: missing.map(linkName), missing: missing.length, cluster },
        holdFor: timeToRedial,
        asOf: survey.asOf,
        maxGap: maxLinkGap,
      });
    });
  };
}

/** An end reports that it has no such route, although the other end is running. */
function isMissing(input: RuleInput, link: TopologyLink): boolean {
  const isRunning = (name: ServerName, index: number) =>
    link.endStatuses[index] === 'silent'
      ? input.model.servers.get(name)?.seenBy !== undefined
      : link.endStatuses[index] !== 'untold' && isSettled(input, name);
  return link.endStatuses.includes('absent') && endsOf(link).every(isRunning);
}

/** Whether the leader of the meta group or of a stream is cut off from one of its peers. */
function separatesLeader({ metas, streams }: ClusterModel, missing: readonly TopologyLink[]): boolean {
  const cutOff = new Map<ServerName | null, (ServerName | null)[]>();
  for (const { from, to } of missing) {
    cutOff.set(from, [...(cutOff.get(from) ?? []), to]);
    cutOff.set(to, [...(cutOff.get(to) ?? []), from]);
  }
  const isCut = (leadership: Leadership, peers: readonly { readonly server: ServerName | null }[]) => {
    const others = cutOff.get(leadership.kind === 'led' ? leadership.by : leadership.last);
    return others !== undefined && peers.some(({ server }) => others.includes(server));
  };
  for (const { leadership, peers } of metas.values()) if (isCut(leadership, peers)) return true;
  for (const { group, replicas } of streams.values()) if (isCut(group.leadership, replicas)) return true;
  return false;
}
