import { streamKey } from '../../../base/ids';
import type { HealthError } from '../../../replies/servers';
import type { ClusterModel, ServerModel } from '../../model/cluster-model';
import { isUnhealthy } from '../../model/health';
import { isInService, isOutOfService } from '../../model/presence';
import { bad, unknown, type FindingRule, type RuleResult } from '../finding-rule';
import { serverSubject } from '../subjects';

/** A server reports itself unhealthy for a reason not shown elsewhere, such as a stream that it cannot write. */
export const serverUnhealthy: FindingRule = ({ model }) =>
  [...model.servers.values()].flatMap<RuleResult>((server) => {
    const { name, presence, health } = server;
    const id = `serverUnhealthy:${name}`;
    if (!isInService(presence)) return [];
    if (health === null) return unknown(id);
    if (!isUnhealthy(health)) return [];
    const [first, ...others] = health.errors.filter((error) => !isExplainedByModel(model, server, error));
    if (first === undefined) return [];
    return bad({
      id,
      code: 'serverUnhealthy',
      severity: 'P2',
      subjects: [serverSubject(name)],
      values: { reason: { text: first.text }, errors: others.length + 1 },
      since: health.since,
    });
  });

/** Whether the model already shows the cause of the error. If so, it has its own finding or is transient. */
function isExplainedByModel(
  { metas, streams }: ClusterModel,
  server: ServerModel,
  { account, stream }: HealthError,
): boolean {
  const { domain, name, metaRole, outOfStorage } = server;
  if (account === null || stream === null) {
    const meta = metas.get(domain);
    // A removed server has JetStream disabled and is meant to be stopped.
    return metaRole === 'notMember' || outOfStorage !== null || (meta !== undefined && meta.leadership.kind !== 'led');
  }
  const row = streams.get(streamKey(domain, account, stream));
  if (row === undefined) return false;
  const replica = row.replicas.find(({ server: holder }) => holder === name);
  const isCatchingUp = replica?.store.kind === 'behind' && replica.store.catchUp !== null;
  const isChanging = row.group.desired !== null || replica?.role === 'pending';
  return (
    isCatchingUp || isChanging || row.mark === 'crit' || row.replicas.some(({ presence }) => isOutOfService(presence))
  );
}
