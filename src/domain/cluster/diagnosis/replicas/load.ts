import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { serversOf } from './assets.ts';

const settlingTime: DurationMs = 60_000;
/** A surplus of this many leaders is never worth a step-down. */
const harmlessSurplus = 3;

/** A server leads far more replicated streams than its replicas entitle it to. */
export const leadersUneven: FindingRule = (input) => {
  const { model, thresholds, isRaised } = input;
  const id = 'leadersUneven';
  const isSettled = [...model.servers.values()].every(({ presence }) => isInService(presence));
  if (!isSettled || restartedServers(input).size > 0) return unknown(id);
  const loads = new Map<ServerName, { leads: number; even: number }>();
  for (const { group, replicas } of model.streams.values()) {
    if (group.quorum.of < 2 || group.leadership.kind !== 'led') continue;
    for (const server of serversOf(replicas)) {
      const load = loads.get(server) ?? { leads: 0, even: 0 };
      load.even += 1 / replicas.length;
      if (server === group.leadership.by) load.leads += 1;
      loads.set(server, load);
    }
  }
  const share = thresholdFor(thresholds, 'leaders-above-even');
  const [worst, ...others] = [...loads]
    .filter(([, { leads, even }]) => leads - even > Math.max(harmlessSurplus, even * share) * (isRaised(id) ? 0.7 : 1))
    .sort(([, a], [, b]) => b.leads - b.even - (a.leads - a.even));
  if (worst === undefined) return [];
  const [server, { leads, even }] = worst;
  return bad({
    id,
    code: 'leadersUneven',
    severity: 'advice',
    subjects: [serverSubject(server), ...others.map(([name]) => serverSubject(name))],
    values: { server, leads, even: Math.round(even) },
    holdFor: settlingTime,
  });
};

/** Servers that run many Raft groups, or as many as `max_ha_assets` allows. */
export const haAssets: FindingRule = ({ model, thresholds, isRaised }) => {
  const servers = [...model.servers.values()].sort((a, b) => assetsOf(b) - assetsOf(a));
  const maxAssets = thresholdFor(thresholds, 'ha-assets') * (isRaised('haAssetsMany') ? 0.9 : 1);
  const atLimit = servers.filter((server) => assetsOf(server) >= (server.totals?.maxHaAssets ?? Infinity));
  const busy = servers.filter((server) => assetsOf(server) > maxAssets && !atLimit.includes(server));
  return [...resultOf('haAssetLimit', atLimit), ...resultOf('haAssetsMany', busy)];
};

/** Without the meta group. */
function assetsOf({ totals }: ServerModel): number {
  return Math.max((totals?.haAssets ?? 0) - 1, 0);
}

function resultOf(code: 'haAssetLimit' | 'haAssetsMany', servers: readonly ServerModel[]): readonly RuleResult[] {
  const [worst, ...others] = servers.filter(({ presence }) => presence.kind === 'answering');
  if (worst === undefined) return servers.length > 0 ? unknown(code) : [];
  return bad({
    id: code,
    code,
    severity: code === 'haAssetLimit' ? 'P3' : 'advice',
    subjects: [serverSubject(worst.name), ...others.map(({ name }) => serverSubject(name))],
    values: { server: worst.name, assets: assetsOf(worst), limit: worst.totals?.maxHaAssets ?? 0 },
    holdFor: settlingTime,
  });
}
