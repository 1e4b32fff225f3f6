import { isOutOfService } from '../../model/presence';
import type { FindingRule } from '../finding-rule';
import { bad, raiseAfter, unknown, type RuleResult } from '../hysteresis';

/** Exactly a quorum of meta peers respond and others do not: one more failure stops all administration. */
export const metaOneShort: FindingRule = ({ metas }) =>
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
      subject: { kind: 'meta', domain },
      values: { have, need, of, servers: missing },
      raiseAfter,
      since: null,
    });
  });
