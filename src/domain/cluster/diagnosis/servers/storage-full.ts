import { approximate } from '../../../base/count';
import type { ServerModel } from '../../model/cluster-model';
import { isNearlyFull } from '../../model/storage';
import { bad, unknown, type FindingCandidate, type FindingRule, type RuleResult } from '../finding-rule';
import { serverSubject } from '../subjects';

/**
 * A server is out of storage: it rejects writes near its own limit, and disables JetStream if the disk is full.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L619
 */
export const storageFull: FindingRule = ({ model: { servers } }) =>
  [...servers.values()].flatMap<RuleResult>((server) => {
    const { name, presence, totals } = server;
    const id = `storageFull:${name}`;
    if (presence.kind !== 'answering' || totals === null) return unknown(id);
    const found = fullness(server);
    return found === null ? [] : bad({ id, severity: 'P1', subjects: [serverSubject(name)], ...found });
  });

function fullness({
  outOfStorage,
  totals,
}: ServerModel): Pick<FindingCandidate, 'code' | 'values' | 'raiseAfter' | 'since'> | null {
  if (outOfStorage !== null) return { code: 'outOfStorage', values: {}, raiseAfter: 1, since: outOfStorage };
  if (totals === null || !isNearlyFull(totals.storage, totals.maxStorage)) return null;
  const { storage, maxStorage } = totals;
  const limit = maxStorage === 'unlimited' ? 0 : approximate(maxStorage);
  return { code: 'storageFull', values: { used: { bytes: approximate(storage) }, limit: { bytes: limit } } };
}
