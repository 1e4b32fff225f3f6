import { approximate } from '../../../base/count';
import type { ServerModel } from '../../model/cluster-model';
import { isNearlyFull } from '../../model/storage';
import type { FindingRule } from '../finding-rule';
import { bad, raiseAfter, unknown, type FindingCandidate, type RuleResult } from '../hysteresis';

/**
 * A server is out of storage: it rejects writes near its own limit, and disables JetStream if the disk is full.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L619
 */
export const storageFull: FindingRule = ({ servers }) =>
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
