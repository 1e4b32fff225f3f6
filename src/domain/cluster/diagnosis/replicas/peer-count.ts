import type { Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { configuredAt } from '#domain/cluster/assembly/reports.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { about, serverCauses, serversOf } from './assets.ts';
import { Suspects } from './suspects.ts';

interface Member {
  readonly asset: StreamModel;
}

/** For a server to begin a replacement. Counted by the configuration, which may be all that is out of date. */
const settlingTime: DurationMs = 60_000;

/** Streams with fewer peers than configured, which no server is rebuilding. */
export function replicaCountShort(): FindingRule {
  const suspects = new Suspects<Member>();
  return ({ model }) => {
    for (const asset of model.streams.values()) {
      const { key, domain, group, replicas, configuredReplicas } = asset;
      if (group.leadership.kind !== 'led' || configuredReplicas === null) suspects.keep(key);
      else if (group.quorum.of < configuredReplicas && group.desired === null && !replicas.some(isPending))
        suspects.add(model, {
          key,
          id: `replicaCountShort:${domain}`,
          member: { asset },
          asOf: configuredAt(model, asset),
          holdFor: settlingTime,
        });
    }
    return suspects.results((members) => {
      const [{ asset }] = members;
      const { of } = asset.group.quorum;
      const evidence = about(model, members, { of, configured: asset.configuredReplicas ?? of });
      return { code: 'replicaCountShort', severity: 'P2', ...evidence, raiseAfter: 1 };
    });
  };
}

function isPending({ role }: StreamModel['replicas'][number]): boolean {
  return role === 'pending';
}

/** Moves and changes of the replica count that make no progress. */
export function reconfigurationStuck(): FindingRule {
  const suspects = new Suspects<Member>();
  return ({ model, thresholds }) => {
    for (const asset of model.streams.values()) {
      const { key, domain, group, configuredReplicas, config, asOf } = asset;
      if (group.leadership.kind !== 'led') suspects.keep(key);
      // Before 2.15 a move shows only as a surplus of peers.
      else if (group.desired !== null || group.quorum.of > (configuredReplicas ?? Infinity)) {
        const holdFor = thresholdFor(thresholds, 'reconfiguration-stuck-for', config);
        const progress = [group.desired?.status, ...unfinished(asset).map(positionOf)].join(' ');
        suspects.add(model, {
          key,
          id: `reconfigurationStuck:${domain}`,
          member: { asset },
          asOf,
          holdFor,
          progress,
        });
      }
    }
    return suspects.results((members) => {
      const [{ asset }] = members;
      const { description = null, status = null } = asset.group.desired ?? {};
      const words = description ?? status;
      return {
        code: 'reconfigurationStuck',
        severity: 'P2',
        causedBy: serverCauses(
          model,
          members.flatMap((member) => serversOf(unfinished(member.asset))),
        ),
        ...about(model, members, {
          servers: serversOf(unfinished(asset)),
          status: words === null ? [] : { text: words },
        }),
        raiseAfter: 1,
      };
    });
  };
}

/** The replicas that do not have the leader's messages yet. */
function unfinished({ replicas }: StreamModel): StreamModel['replicas'] {
  return replicas.filter(({ store }) => store.kind !== 'leader' && store.kind !== 'complete');
}

/** Anything that changes while a replica is being built. */
function positionOf({ state, store }: ReplicaModel): Count | undefined {
  return state?.lastSeq ?? (store.kind === 'behind' ? store.messages : undefined);
}
