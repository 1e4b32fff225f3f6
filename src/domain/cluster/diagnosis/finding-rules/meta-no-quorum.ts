import { isNotResponding } from '../../model/presence';
import type { FindingRule } from '../finding-rule';
import { bad, raiseAfter, unknown, type RuleResult } from '../hysteresis';

/** Too few meta peers respond to elect a leader, so nothing can be created or changed. */
export const metaNoQuorum: FindingRule = ({ metas }) =>
  [...metas.values()].flatMap<RuleResult>(({ domain, leadership, quorum, peers }) => {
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
      subject: { kind: 'meta', domain },
      values: { have, need, of, short: need - have, servers: missing },
      raiseAfter,
      since: leadership.since,
    });
  });
