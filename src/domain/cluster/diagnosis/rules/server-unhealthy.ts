import { streamKey } from '../../../base/ids';
import type { HealthError } from '../../../replies/servers';
import { isUnhealthy } from '../../model/health';
import type { ClusterModel, ServerModel } from '../../model/model';
import { isMissing, isStaying } from '../../model/presence';
import { bad, raiseAfter, unknown, type Verdict } from '../hysteresis';
import type { Rule } from '../rule';

/** A server finds itself unhealthy for a reason that nothing else here shows: a stream that it cannot write, for example. */
export const serverUnhealthy: Rule = (model) =>
  [...model.servers.values()].flatMap<Verdict>((server) => {
    const { name, presence, health } = server;
    const id = `serverUnhealthy:${name}`;
    if (!isStaying(presence)) return [];
    if (health === null) return unknown(id);
    if (!isUnhealthy(health)) return [];
    const [first, ...others] = health.errors.filter((error) => !isShown(model, server, error));
    if (first === undefined) return [];
    return bad({
      id,
      code: 'serverUnhealthy',
      severity: 'P2',
      subject: { kind: 'server', server: name },
      values: { server: name, reason: first.text, others: others.length },
      raiseAfter,
      since: health.since,
    });
  });

/** Does the picture tell by itself what the server complains of? Then that is a finding of its own, or passes. */
function isShown({ metas, streams }: ClusterModel, server: ServerModel, { account, stream }: HealthError): boolean {
  const { domain, name, metaRole, outOfStorage } = server;
  if (account === null || stream === null) {
    const meta = metas.get(domain);
    // One that was removed has its JetStream off, and is to be stopped.
    return metaRole === 'notMember' || outOfStorage !== null || (meta !== undefined && meta.leadership.kind !== 'led');
  }
  const row = streams.get(streamKey(domain, account, stream));
  if (row === undefined) return false;
  const copy = row.copies.find(({ server: holder }) => holder === name);
  const isFilling = copy?.store.kind === 'behind' && copy.store.catchUp !== null;
  const isChanging = row.group.desired !== null || copy?.role === 'pending';
  return isFilling || isChanging || row.mark === 'crit' || row.copies.some(({ presence }) => isMissing(presence));
}
