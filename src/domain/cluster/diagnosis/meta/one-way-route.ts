import type { ClusterName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { contactStatus } from '#domain/cluster/raft/replica-status.ts';
import { bad, unknown, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { routeBrokenId } from '#domain/cluster/diagnosis/subjects.ts';
import { isSettled, serverSubjects } from './link-ends.ts';
import { metaReportOf } from './meta-report.ts';

/**
 * A follower that receives nothing from its leader gives it up within 9 s (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/raft.go#L286
 */
const electionTimeout: DurationMs = 9000;

/**
 * Peers that follow the meta leader while it receives nothing from them. Both ends list such a route until its pings
 * time out, after a minute or more; then it is missing. So the two share one finding.
 */
export function oneWayRoute(input: RuleInput, cluster: ClusterName): readonly RuleResult[] {
  const { metas, servers } = input.model;
  const id = routeBrokenId(cluster);
  let isUnknown = false;
  for (const { leadership, peers, asOf } of metas.values()) {
    const own = peers.flatMap(({ server, contact }) =>
      server !== null && servers.get(server)?.cluster === cluster ? [{ server, contact }] : [],
    );
    if (leadership.kind !== 'led' || asOf === null) {
      isUnknown ||= own.length > 0;
      continue;
    }
    const leader = leadership.by;
    const unseen = own.filter(({ server, contact }) => {
      if ((contact.kind !== 'lost' && contact.kind !== 'unknown') || !isSettled(input, server)) return false;
      const meta = metaReportOf(input, servers.get(server))?.meta;
      // From 2.11 on, a follower also reports when it last saw its leader.
      const row = meta?.replicas?.find(({ name }) => name === leader) ?? null;
      return meta?.leader === leader && contactStatus(row).kind !== 'lost';
    });
    const followers = unseen.map(({ server }) => server);
    if (followers[0] !== undefined)
      return bad({
        id,
        code: 'routeOneWay',
        severity: 'P1',
        subjects: serverSubjects(followers[0], [...followers, leader]),
        values: { followers, leader },
        holdFor: electionTimeout,
        asOf,
      });
  }
  return isUnknown && input.isRaised(id) ? unknown(id) : [];
}
