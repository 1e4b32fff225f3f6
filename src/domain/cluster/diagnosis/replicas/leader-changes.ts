import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { about, isAway, serverCauses, serversOf, worstFirst } from './assets.ts';
import { Suspects } from './suspects.ts';

interface Member {
  readonly asset: StreamModel;
  readonly changes: readonly LocalMs[];
}

/** Streams whose leader keeps changing. Changes around a stop, a restart or a move are expected, and not counted. */
export function leaderUnstable(): FindingRule {
  const suspects = new Suspects<Member>();
  const leaders = new Map<StreamKey, ServerName>();
  const recent = new Map<StreamKey, readonly LocalMs[]>();
  return (input) => {
    const { model, thresholds } = input;
    const restarted = restartedServers(input);
    const isExplained = ({ group, replicas }: StreamModel) =>
      group.desired !== null ||
      replicas.some((one) => isAway(one) || (one.server !== null && restarted.has(one.server)));
    for (const asset of model.streams.values()) {
      const { key, group, config, domain } = asset;
      const { leadership } = group;
      const last = leaders.get(key);
      if (group.quorum.of < 2 || isExplained(asset)) leaders.delete(key);
      else if (leadership.kind === 'led' && leadership.by !== last) {
        leaders.set(key, leadership.by);
        if (last !== undefined) recent.set(key, [...(recent.get(key) ?? []), model.now]);
      }
      const known = recent.get(key);
      if (known === undefined) continue;
      const window = thresholdFor(thresholds, 'leader-changes-window', config);
      const changes = known.filter((at) => model.now - at <= window);
      if (changes.length === 0) recent.delete(key);
      else recent.set(key, changes);
      const limit = thresholdFor(thresholds, 'leader-changes', config);
      if (suspects.isConfirmed(key) ? changes.length > limit / 2 : changes.length >= Math.max(limit, 1))
        suspects.add(model, {
          key,
          id: `leaderUnstable:${domain}`,
          member: { asset, changes },
          holdFor: 0,
          asOf: null,
        });
    }
    for (const known of [leaders, recent])
      for (const key of known.keys()) if (!model.streams.has(key)) known.delete(key);
    return suspects.results((all) => {
      const members = worstFirst(all, ({ changes }) => changes.length);
      const [{ asset, changes }] = members;
      const servers = serversOf(asset.replicas);
      const window = { duration: thresholdFor(thresholds, 'leader-changes-window', asset.config) };
      return {
        code: 'leaderUnstable',
        severity: 'P3',
        ...about(model, members, { changes: changes.length, window, servers }),
        causedBy: serverCauses(model, servers),
        since: changes[0] ?? null,
        raiseAfter: 1,
      };
    });
  };
}
