import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { metaSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { peerValues } from './peer-values.ts';

/** The meta group's quorum is below a majority for five minutes, which risks a split brain. */
export const metaRescue: FindingRule = ({ model: { metas } }) =>
  [...metas.values()].flatMap<RuleResult>(({ domain, leadership, quorum, rescue, peers }) => {
    const id = `metaRescue:${domain}`;
    if (leadership.kind === 'unknown') return unknown(id);
    if (!rescue) return [];
    const { have, need, of } = quorum;
    return bad({
      id,
      code: 'metaRescue',
      severity: 'P1',
      subjects: [metaSubject(domain)],
      values: { have: have ?? 0, need, of, ...peerValues(peers.filter(({ presence }) => isNotResponding(presence))) },
      raiseAfter: 1,
    });
  });
