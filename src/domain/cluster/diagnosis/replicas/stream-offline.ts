import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { about } from './assets.ts';
import { Suspects } from './suspects.ts';

/** Servers do not run streams created by a newer version. One finding for each domain covers them all. */
export function streamOffline(): FindingRule {
  const suspects = new Suspects<{ readonly asset: StreamModel; readonly reason: string }>();
  return ({ model }) => {
    for (const asset of model.streams.values()) {
      const { key, domain, offline: reason, health } = asset;
      if (reason !== null)
        suspects.add(model, {
          key,
          id: `streamOffline:${domain}`,
          member: { asset, reason },
          holdFor: 0,
          asOf: null,
        });
      else if (health === 'unknown' || health === 'unreachable') suspects.keep(key);
    }
    return suspects.results((members) => ({
      code: 'streamOffline',
      severity: 'P1',
      ...about(model, members, { reason: { text: members[0].reason } }),
      raiseAfter: 1,
    }));
  };
}
