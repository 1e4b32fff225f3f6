import type { ServerName } from '../../../base/ids';
import { localMs, type LocalMs } from '../../../base/time';
import type { ClusterModel } from '../../model/cluster-model';
import { isInLameDuck } from '../../model/presence';
import { isSeenByLeader } from '../../model/seen-by-leader';
import { bad, unknown, type FindingRule, type RuleResult } from '../finding-rule';
import { serverDownId, serverSubject } from '../subjects';

/** A server missed two polls or is in lame duck mode. The meta and stream rules report the consequences separately. */
export const serverNotResponding: FindingRule = ({ model: { servers, metas } }) =>
  [...servers.values()].flatMap<RuleResult>(({ name, presence }) => {
    const id = serverDownId(name);
    const common = { id, severity: 'P2', subjects: [serverSubject(name)], raiseAfter: 1 } as const;
    if (isInLameDuck(presence)) return bad({ ...common, code: 'serverLeaving', values: {} });
    if (presence.kind === 'unknown') return unknown(id);
    if (presence.kind === 'answering') return [];
    const leader = seenBy(metas, name);
    if (presence.kind === 'neverHeard') {
      // A server that joins may be listed as a peer before it responds, and a leader sees a dead one for 2.5 s more.
      const lasting = { ...common, raiseAfter: 2 };
      return leader === null
        ? bad({ ...lasting, code: 'serverAbsent', values: {}, since: lastContact(metas, name) })
        : bad({ ...lasting, code: 'serverUnheard', values: { leader }, raiseAfter: 3 });
    }
    // One missed poll is not a finding yet, but not a good poll either: it does not clear an open finding.
    if (presence.missed < 2 && presence.announced === null) return unknown(id);
    const { since, announced } = presence;
    if (announced !== null) return bad({ ...common, code: 'serverStopped', values: {}, since });
    if (leader !== null) return bad({ ...common, code: 'serverUnheard', values: { leader }, since });
    return bad({ ...common, code: 'serverSilent', values: {}, since });
  });

/** The meta leader, if it sees a server that does not respond to Conclave. */
function seenBy(metas: ClusterModel['metas'], name: ServerName): ServerName | null {
  for (const { leadership, peers, asOf } of metas.values()) {
    const peer = peers.find(({ server }) => server === name);
    if (leadership.kind === 'led' && peer && isSeenByLeader(peer, asOf)) return leadership.by;
  }
  return null;
}

/** When the meta leader last saw a server. */
function lastContact(metas: ClusterModel['metas'], name: ServerName): LocalMs | null {
  for (const { peers, asOf } of metas.values()) {
    const contact = peers.find(({ server }) => server === name)?.contact;
    if (asOf !== null && contact && 'age' in contact) return localMs(asOf - contact.age);
  }
  return null;
}
