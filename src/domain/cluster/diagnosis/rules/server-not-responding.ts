import type { ServerName } from '../../../base/ids';
import type { ClusterModel } from '../../model/cluster-model';
import { isInLameDuck } from '../../model/presence';
import { isSeenByLeader } from '../../model/seen-by-leader';
import { bad, unknown, type RuleResult } from '../hysteresis';
import type { DiagnosisRule } from '../rule';

/** Two missed rounds, or lame duck mode. What one silent server costs is said by the meta and stream rules, which raise their own. */
export const serverNotResponding: DiagnosisRule = ({ servers, metas }) =>
  [...servers.values()].flatMap<RuleResult>(({ name, presence }) => {
    if (isInLameDuck(presence)) return lameDuckResult(name);
    const id = `serverSilent:${name}`;
    if (presence.kind === 'unknown') return unknown(id);
    if (presence.kind !== 'silent') return [];
    // One miss is no finding yet, but no good round either: a finding that was raised is not closed by it.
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

/** The leader of the meta group, where it hears a server that is silent here. */
function seenBy(metas: ClusterModel['metas'], name: ServerName): ServerName | null {
  for (const { leadership, peers, asOf } of metas.values()) {
    const peer = peers.find(({ server }) => server === name);
    if (leadership.kind === 'led' && peer && isSeenByLeader(peer, asOf)) return leadership.by;
  }
  return null;
}
