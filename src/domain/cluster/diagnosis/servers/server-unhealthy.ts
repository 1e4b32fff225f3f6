import { streamKey } from '#domain/base/ids.ts';
import type { HealthError } from '#domain/replies/servers.ts';
import { vanishedId } from '#domain/cluster/losses/loss.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isUnhealthy } from '#domain/cluster/model/health.ts';
import { isInService, isOutOfService } from '#domain/cluster/model/presence.ts';
import { isUnrecovered } from '#domain/cluster/model/unrecovered-streams.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { routeBrokenId, serverDownId, serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { isDisabled, isWriteError } from './server-down.ts';

/** A server reports itself unhealthy for a reason not shown elsewhere. After a start, it has time to recover. */
export const serverUnhealthy: FindingRule = (input) => {
  const { model } = input;
  const restarted = restartedServers(input);
  return [...model.servers.values()].flatMap((server) => {
    const { name, presence, health } = server;
    const id = `serverUnhealthy:${name}`;
    if (!isInService(presence) || health === null) return unknown(id);
    if (health.ok || isDisabled(server, input)) return [];
    if (!isUnhealthy(health) || restarted.has(name)) return unknown(id);
    const errors = health.errors.filter(
      (error) => !isWriteError(error) && !isUnrecovered(error) && !isExplainedByModel(model, server, error),
    );
    if (errors[0] === undefined) return [];
    return bad({
      id,
      code: 'serverUnhealthy',
      severity: 'P2',
      subjects: [serverSubject(name)],
      causedBy: [serverDownId(name), routeBrokenId(server.cluster), vanishedId(server.domain)],
      values: { reason: { text: errors[0].text }, errors: errors.length },
      since: health.since,
      raiseAfter: 1,
    });
  });
};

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
