import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { oldestVersion } from '#domain/cluster/diagnosis/oldest-version.ts';
import { metaSubject, serverDownId } from '#domain/cluster/diagnosis/subjects.ts';

/** Too few meta peers respond to elect a leader, so nothing can be created or changed. */
export const metaNoQuorum: FindingRule = ({ model }) =>
  [...model.metas.values()].flatMap<RuleResult>(({ domain, leadership, quorum, peers }) => {
    const id = `metaNoQuorum:${domain}`;
    const { have, need, of } = quorum;
    if (have === null) return unknown(id);
    if (leadership.kind !== 'noQuorum') return [];
    const missing = peers.flatMap(({ server, presence }) =>
      server !== null && isNotResponding(presence) ? [server] : [],
    );
    return bad({
      id,
      code: 'metaNoQuorum',
      severity: 'P1',
      subjects: [metaSubject(domain)],
      causedBy: missing.map(serverDownId),
      values: { have, need, of, short: need - have, servers: missing, version: oldestVersion(model) },
      since: leadership.since,
    });
  });
