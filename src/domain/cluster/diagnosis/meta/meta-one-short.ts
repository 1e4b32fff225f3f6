import { isOutOfService } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { metaSubject, serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { metaSizeId } from './meta-causes.ts';

/** Exactly a quorum of meta peers respond and others do not: one more failure stops all administration. */
export const metaOneShort: FindingRule = ({ model: { metas } }) =>
  [...metas.values()].flatMap<RuleResult>(({ domain, leadership, quorum, peers, rescue }) => {
    const id = `metaOneShort:${domain}`;
    const { have, need, of } = quorum;
    if (have === null) return unknown(id);
    // During a rescue, the rescue itself is the finding.
    if (have > need || have === of || leadership.kind === 'noQuorum' || rescue) return [];
    const missing = peers.flatMap(({ server, presence }) =>
      server !== null && isOutOfService(presence) ? [server] : [],
    );
    return bad({
      id,
      code: 'metaOneShort',
      severity: 'P2',
      subjects: [metaSubject(domain)],
      causedBy: [...missing.map(serverDownId), metaSizeId(domain)],
      values: { have, need, of, servers: missing },
    });
  });
