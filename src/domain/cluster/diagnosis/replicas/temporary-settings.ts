import type { DurationMs } from '#domain/base/time.ts';
import { configuredAt } from '#domain/cluster/assembly/reports.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { realSettingsOf } from '#domain/cluster/model/real-settings.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { about } from './assets.ts';
import { Suspects } from './suspects.ts';

/** The Conclave that moves a stream sets it back within seconds after its replicas are in sync (ms). */
const settlingTime: DurationMs = 60_000;

/** Streams that still have the temporary settings of a move, although no replica is being copied any more. */
export function temporarySettings(): FindingRule {
  const suspects = new Suspects<{ readonly asset: StreamModel }>();
  return ({ model }) => {
    for (const asset of model.streams.values()) {
      if (realSettingsOf(asset) === null) continue;
      const { key, domain } = asset;
      if (asset.group.leadership.kind !== 'led' || isCopying(asset)) suspects.keep(key);
      else {
        const id = `temporarySettings:${domain}`;
        suspects.add(model, { key, id, member: { asset }, asOf: configuredAt(model, asset), holdFor: settlingTime });
      }
    }
    return suspects.results((members) => ({
      code: 'temporarySettings',
      severity: 'P2',
      ...about(model, members, {}),
      raiseAfter: 1,
    }));
  };
}

function isCopying({ group, replicas }: StreamModel): boolean {
  return group.desired !== null || replicas.some(({ store }) => store.kind === 'behind' && store.catchUp !== null);
}
