import type { ServerName } from '../../../base/ids';
import type { ClusterModel } from '../../model/cluster-model';
import { isInLameDuck } from '../../model/presence';
import { isSeenByLeader } from '../../model/seen-by-leader';
import type { FindingRule } from '../finding-rule';
import { bad, unknown, type RuleResult } from '../hysteresis';

/** A server missed two polls or is in lame duck mode. The meta and stream rules report the consequences separately. */
export const serverNotResponding: FindingRule = ({ servers, metas }) =>
  [...servers.values()].flatMap<RuleResult>(({ name, presence }) => {
    if (isInLameDuck(presence)) return lameDuckResult(name);
    const id = `serverSilent:${name}`;
    if (presence.kind === 'unknown') return unknown(id);
    if (presence.kind !== 'silent') return [];
    // One missed poll is not a finding yet, but not a good poll either: it does not clear an open finding.
    if (presence.missed < 2 && presence.announced === null) return unknown(id);
    const values = { server: name, announced: presence.announced ?? 'no', heardBy: seenBy(metas, name) ?? '' };
    return bad({
      id,
      code: 'serverSilent',
      severity: 'P2',
      subject: { kind: 'server', server: name },
      values,
      raiseAfter: 1,
      since: presence.since,
    });
  });

function lameDuckResult(server: ServerName): readonly RuleResult[] {
  return bad({
    id: `serverLeaving:${server}`,
    code: 'serverLeaving',
    severity: 'P2',
    subject: { kind: 'server', server },
    values: { server },
    raiseAfter: 1,
    since: null,
  });
}

/** The meta leader, if it sees a server that does not respond to Conclave. */
function seenBy(metas: ClusterModel['metas'], name: ServerName): ServerName | null {
  for (const { leadership, peers, asOf } of metas.values()) {
    const peer = peers.find(({ server }) => server === name);
    if (leadership.kind === 'led' && peer && isSeenByLeader(peer, asOf)) return leadership.by;
  }
  return null;
}
