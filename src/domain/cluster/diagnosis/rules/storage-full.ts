import { approximate } from '../../../base/count';
import type { ServerModel } from '../../model/cluster-model';
import { isNearlyFull } from '../../model/storage';
import { bad, raiseAfter, unknown, type FindingCandidate, type RuleResult } from '../hysteresis';
import type { DiagnosisRule } from '../rule';

/** A server has no room: below its own limit it takes no writes, and with a full disk it turns its JetStream off. */
export const storageFull: DiagnosisRule = ({ servers }) =>
  [...servers.values()].flatMap<RuleResult>((server) => {
    const { name, presence, totals } = server;
    const id = `storageFull:${name}`;
    if (presence.kind !== 'answering' || totals === null) return unknown(id);
    const found = fullness(server);
    return found === null ? [] : bad({ id, severity: 'P1', subject: { kind: 'server', server: name }, ...found });
  });

function fullness({
  name,
  outOfStorage,
  totals,
}: ServerModel): Pick<FindingCandidate, 'code' | 'values' | 'raiseAfter' | 'since'> | null {
  if (outOfStorage !== null)
    return { code: 'outOfStorage', values: { server: name }, raiseAfter: 1, since: outOfStorage };
  if (totals === null || !isNearlyFull(totals.storage, totals.maxStorage)) return null;
  const { storage, maxStorage } = totals;
  const limit = maxStorage === 'unlimited' ? 0 : approximate(maxStorage);
  return { code: 'storageFull', values: { server: name, used: approximate(storage), limit }, raiseAfter, since: null };
}
