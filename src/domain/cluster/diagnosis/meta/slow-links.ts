import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { hasFeature } from '#domain/base/version.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import {
  bad,
  unknown,
  type FindingCandidate,
  type FindingRule,
  type RuleResult,
} from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { routeBrokenId, serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { clustersOf, endsOf, linkName, maxLinkGap, serverSubjects } from './link-ends.ts';

/** Three polls of the links (ms). */
const lastingCongestion: DurationMs = 100_000;

/** A route is much slower than the others of its cluster, or too slow for Raft in any case. */
export const routeSlow: FindingRule = (input) => {
  const { model, thresholds } = input;
  const critical = thresholdFor(thresholds, 'route-rtt-critical');
  const isMeasured = (link: TopologyLink) =>
    link.kind === 'route' && endsOf(link).every((end) => hasFeature(model.servers.get(end)?.version, 'regularPings'));
  return byCluster(input, 'routeSlow', {
    measure: (link) => (isMeasured(link) ? (link.rtt ?? 0) : 0),
    limit: ({ outlier }) => (outlier === null ? critical : thresholdFor(thresholds, 'route-rtt-warn')),
    describe: (rtt) => ({
      severity: rtt > critical ? 'P2' : 'P3',
      values: { rtt: { duration: rtt } },
      holdFor: thresholdFor(thresholds, 'route-slow-for'),
    }),
  });
};

/** Data waits to be sent over a route or gateway. */
export const linkCongested: FindingRule = (input) =>
  byCluster(input, 'linkCongested', {
    measure: ({ pendingBytes }) => approximate(pendingBytes),
    limit: () => thresholdFor(input.thresholds, 'link-pending-bytes'),
    describe: (bytes) => ({ severity: 'P2', values: { pending: { bytes } }, holdFor: lastingCongestion }),
  });

interface LinkMeasure {
  readonly measure: (link: TopologyLink) => number;
  readonly limit: (link: TopologyLink) => number;
  readonly describe: (
    worst: number,
  ) => Pick<FindingCandidate, 'severity' | 'values'> & { readonly holdFor: DurationMs };
}

/** One finding for all links of a cluster that are above their limit. */
function byCluster(
  { model, links, isRaised }: RuleInput,
  code: 'routeSlow' | 'linkCongested',
  { measure, limit, describe }: LinkMeasure,
): readonly RuleResult[] {
  const survey = links();
  return clustersOf(model).flatMap<RuleResult>((cluster) => {
    const id = `${code}:${cluster}`;
    const own = survey?.value.links.filter(({ fromCluster, state }) => fromCluster === cluster && state !== 'unknown');
    if (!survey || !own || own.length === 0) return unknown(id);
    const above = own.filter((link) => measure(link) > limit(link) * (isRaised(id) ? 0.5 : 1));
    const [worst] = above.sort((a, b) => measure(b) - measure(a));
    if (worst === undefined) return [];
    const ends = above.flatMap(endsOf);
    const { values, ...rest } = describe(measure(worst));
    return bad({
      id,
      code,
      subjects: serverSubjects(worst.from, ends),
      causedBy: [routeBrokenId(cluster), ...[...new Set(ends)].map(serverDownId)],
      values: { ...values, worst: linkName(worst), links: above.map(linkName) },
      asOf: survey.asOf,
      maxGap: maxLinkGap,
      ...rest,
    });
  });
}
