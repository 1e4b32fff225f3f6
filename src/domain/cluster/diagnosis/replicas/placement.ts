import type { DurationMs } from '#domain/base/time.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isZoneTag, zoneKinds } from '#domain/cluster/model/zones.ts';
import {
  constraintsOf,
  obstacles,
  placementContext,
  type PlacementContext,
} from '#domain/cluster/placement/constraints.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { about, serversOf } from './assets.ts';
import { Suspects } from './suspects.ts';

const severities = {
  uniqueTagShared: 'P2',
  placementUnmet: 'P3',
  noRoomToRebuild: 'P3',
  replicasInOneZone: 'advice',
} as const;

interface Verdict {
  readonly code: keyof typeof severities;
  readonly values: Finding['values'];
}

/** Longer than a configuration may be out of date after a move. */
const configurationAge: DurationMs = 60_000;

/** Replicas that would fail together, or that could not be replaced. Each stream gets the worst that applies. */
export function placementProblems(): FindingRule {
  const suspects = new Suspects<Verdict & { readonly asset: StreamModel }>();
  return ({ model }) => {
    const context = placementContext([...model.servers.values()]);
    // Most streams share their servers and constraints with many others.
    const verdicts = new Map<string, Verdict | null>();
    for (const asset of model.streams.values()) {
      const { key, config, health, replicas, asOf, domain } = asset;
      if (health !== 'healthy' || config === null) {
        suspects.keep(key);
        continue;
      }
      const { placementCluster, placementTags, storage, maxBytes } = config;
      const kind = [serversOf(replicas), placementCluster, placementTags, storage, maxBytes].join('\n');
      if (!verdicts.has(kind)) verdicts.set(kind, judge(asset, context));
      const verdict = verdicts.get(kind);
      if (!verdict) continue;
      const [id, member] = [`${verdict.code}:${domain}`, { ...verdict, asset }];
      const holdFor = Math.max(configurationAge, 1.5 * model.periods.consumers);
      suspects.add(model, { key, id, member, asOf, holdFor, progress: id });
    }
    return suspects.results((members) => {
      const [{ code, values, asset }] = members;
      const evidence = about(model, members, { ...values, servers: serversOf(asset.replicas) });
      return { code, severity: severities[code], ...evidence, raiseAfter: 1 };
    });
  };
}

function judge(stream: StreamModel, context: PlacementContext): Verdict | null {
  const constraints = constraintsOf(stream, context);
  const holders = serversOf(stream.replicas);
  const servers = [...context.servers.values()].filter(
    ({ domain, cluster, jetstream }) => domain === stream.domain && cluster === stream.cluster && jetstream !== false,
  );
  const check = (server: ServerModel, isPlaced: boolean) =>
    obstacles(stream, constraints, server, isPlaced ? holders : [], context, isPlaced);
  const own = servers.filter(({ name }) => holders.includes(name));
  const shared = own.flatMap((server) => check(server, true)).find((obstacle) => obstacle.kind === 'uniqueTaken');
  if (shared)
    return {
      code: 'uniqueTagShared',
      values: { tag: shared.tag, sharing: own.filter(({ tags }) => tags.includes(shared.tag)).map(({ name }) => name) },
    };

  const matching = servers.filter((server) =>
    check(server, true).every(({ kind }) => kind !== 'missingTag' && kind !== 'forbiddenTag'),
  );
  // The tags of a server that has never responded are unknown.
  if (
    matching.length < holders.length &&
    servers.length > 0 &&
    [...context.servers.values()].every(({ id }) => id !== null)
  )
    return {
      code: 'placementUnmet',
      values: { tags: stream.config?.placementTags ?? [], matching: matching.length, of: holders.length },
    };
  if (holders.length < 2) return null;

  const spares = matching.filter((server) => !own.includes(server));
  const isFull = (server: ServerModel) =>
    check(server, false).some(({ kind }) => kind === 'noRoom' || kind === 'assetLimit');
  if (spares.length > 0 && spares.every(isFull))
    return { code: 'noRoomToRebuild', values: { spares: spares.map(({ name }) => name) } };

  const zone = zoneKinds(servers)
    .flatMap(({ zones }) => zones)
    .find(({ name, servers: inside }) => isZoneTag(name) && holders.every((holder) => inside.includes(holder)));
  // Placement tags that leave no server outside the zone are a decision.
  const isChosen = zone !== undefined && matching.every(({ name }) => zone.servers.includes(name));
  return zone && !isChosen ? { code: 'replicasInOneZone', values: { zone: zone.name } } : null;
}
