import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput, Surveyed } from '#domain/cluster/diagnosis/rule-input.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { isSettled, maxLinkGap, serverSubjects } from './link-ends.ts';

/** A server dials another one of the remote cluster within seconds (ms). */
const timeToRedial: DurationMs = 10_000;

/** A cluster of the super-cluster. */
interface Member {
  /** When a server last had a connection to it. */
  readonly reachedAt: LocalMs;
  /** The clusters that have dialled it. */
  readonly from: ReadonlySet<ClusterName | null>;
}

/** Servers have no gateway connection to a cluster. One that nobody reaches is in no report, so it is remembered. */
export function missingGateways(): FindingRule {
  const members = new Map<ClusterName, Member>();
  let expected: ReadonlyMap<ClusterName, Member> = members;
  return (input) => {
    const survey = input.links();
    if (survey === null) return [...expected.keys()].flatMap((cluster) => unknown(idOf(cluster)));
    for (const { kind, fromCluster, toCluster, to, state } of survey.value.links) {
      if (kind !== 'gateway' || toCluster === null || (to === null && state !== 'missing')) continue;
      const from = new Set(members.get(toCluster)?.from).add(fromCluster);
      members.set(toCluster, { reachedAt: survey.asOf, from });
    }
    for (const [cluster, { reachedAt }] of members)
      if (survey.asOf - reachedAt > thresholdFor(input.thresholds, 'link-forgotten-after')) members.delete(cluster);
    expected = withConfigured(members, input, survey.asOf);
    return [...expected].flatMap(([cluster, member]) => judge(input, survey, cluster, member));
  };
}

/** Adds the clusters that a configuration names, which may never have been reached. */
function withConfigured(
  members: ReadonlyMap<ClusterName, Member>,
  { varz, facts }: RuleInput,
  reachedAt: LocalMs,
): ReadonlyMap<ClusterName, Member> {
  const all = new Map(members);
  for (const { server, gateways = [] } of varz?.value ?? []) {
    if (!facts.links.gateways.has(server.name)) continue;
    for (const cluster of gateways)
      all.set(cluster, { reachedAt, from: new Set(all.get(cluster)?.from).add(server.cluster) });
  }
  return all;
}

function idOf(cluster: ClusterName): string {
  return `gatewayMissing:${cluster}`;
}

function judge(
  input: RuleInput,
  { value: topology, asOf }: Surveyed<TopologyModel>,
  cluster: ClusterName,
  { from }: Member,
): readonly RuleResult[] {
  const id = idOf(cluster);
  const connected = new Set<ServerName>();
  for (const { kind, from: dialler, toCluster, endStatuses } of topology.links)
    if (kind === 'gateway' && toCluster === cluster && endStatuses[0] === 'listed') connected.add(dialler);
  const diallers = topology.servers.filter((one) => from.has(one.cluster) && one.asOf !== null);
  const lacking = diallers.flatMap(({ name }) => (connected.has(name) || !isSettled(input, name) ? [] : [name]));
  if (lacking[0] === undefined) return connected.size === 0 && input.isRaised(id) ? unknown(id) : [];
  const remote = [...input.model.servers.values()].filter((server) => server.cluster === cluster);
  // A break between two clusters that both respond is found from both sides, and is one incident.
  const mirrored = [...from].flatMap((other) => (other !== null && other < cluster ? [idOf(other)] : []));
  return bad({
    id,
    code: 'gatewayMissing',
    severity: 'P2',
    subjects: serverSubjects(lacking[0], lacking),
    causedBy: [...mirrored, ...remote.map(({ name }) => serverDownId(name))],
    values: { cluster, servers: lacking, connected: connected.size },
    holdFor: timeToRedial,
    asOf,
    maxGap: maxLinkGap,
  });
}
