import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { consumersWhere } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { countingReports, restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { about, isAway, isDetached, serverCauses, serversAway, serversOf } from './assets.ts';
import { Suspects } from './suspects.ts';

interface Member {
  readonly asset: ConsumerModel;
  readonly code: 'consumerUnavailable' | 'consumerLeaderless' | 'replicaDetached';
  /** The servers at fault. */
  readonly servers: readonly ServerName[];
}

/** Longer than an election, or than creating a consumer takes. */
const settlingTime: DurationMs = 30_000;

/** Clients replace a short-lived consumer by themselves. */
const troubled = consumersWhere(
  ({ group, replicas, config }) =>
    (group.leadership.kind !== 'led' || replicas.some(isDetached)) && isLasting({ config }),
);

/**
 * Consumers without a quorum, a leader or one of their followers, of streams that work. If the stream does not, its
 * own finding says it all.
 */
export function consumerAvailability(): FindingRule {
  const suspects = new Suspects<Member>();
  return (input) => {
    const { model } = input;
    const restarted = restartedServers(input);
    for (const consumer of troubled(model)) {
      const { key, group } = consumer;
      const stream = model.streams.get(consumer.stream);
      if (
        stream?.group.leadership.kind !== 'led' ||
        (group.leadership.kind === 'unknown' && consumer.mark !== 'crit')
      ) {
        suspects.keep(key);
        continue;
      }
      const member = judge(model, consumer, stream, restarted);
      if (member === null) continue;
      const id = `${member.code}:${stream.domain}:${member.servers.join(',')}`;
      const isCertain = member.code === 'consumerUnavailable';
      // The API has no newer report of a consumer that stays without a leader.
      const asOf = model.summary.listing && consumer.mark === 'crit' ? null : consumer.asOf;
      suspects.add(model, { key, id, member, asOf, holdFor: isCertain ? 0 : settlingTime, progress: member.code });
    }
    return suspects.results((members) => {
      const [{ code, servers }] = members;
      const involved = servers.length > 0 ? servers : members.flatMap(({ asset }) => serversOf(asset.replicas));
      const { have, need, of } = members[0].asset.group.quorum;
      const evidence = about(model, members, { servers, have: have ?? 0, need, of });
      return { code, severity: 'P2', ...evidence, causedBy: serverCauses(model, involved) };
    });
  };
}

function judge(
  model: ClusterModel,
  asset: ConsumerModel,
  stream: StreamModel,
  restarted: ReadonlySet<ServerName>,
): Member | null {
  const { group, replicas, mark } = asset;
  if (group.leadership.kind === 'led') {
    const counting = countingReports(replicas, group.quorum.of, restarted);
    const servers = serversOf(counting.filter(isDetached));
    return servers.length === 0 || stream.health !== 'healthy' ? null : { asset, code: 'replicaDetached', servers };
  }
  const away = replicas.filter(isAway);
  if (mark !== 'crit' || away.length === 0) return { asset, code: 'consumerLeaderless', servers: [] };
  const isLocated = away.every(({ server }) => server !== null);
  return {
    asset,
    code: 'consumerUnavailable',
    servers: isLocated ? serversOf(away) : serversAway(model, stream.domain),
  };
}
