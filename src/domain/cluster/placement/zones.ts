import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { zoneKinds } from '#domain/cluster/model/zones.ts';
import type { PlacementRow } from './row.ts';

/** How the failure of one zone would affect a stream. */
export type ZoneSpread =
  /** R1: no placement can spread it. */
  | { readonly kind: 'single'; readonly zone: string | null }
  /** Every replica is in one zone. */
  | { readonly kind: 'oneZone'; readonly zone: string }
  /** Replicas are in several zones, but the failure of one would lose quorum. */
  | { readonly kind: 'majority'; readonly zone: string }
  | { readonly kind: 'spread' }
  /** A replica's zone, or the stream's group, is unknown. */
  | { readonly kind: 'unknown' };

export const spreadKinds = ['oneZone', 'majority', 'unknown', 'single', 'spread'] as const;

/** The tag keys that divide servers into zones, such as `az`. Excludes clusters, since a stream is in only one. */
export function zoneChoices(servers: readonly ServerModel[]): readonly string[] {
  return zoneKinds(servers)
    .map(({ kind }) => kind)
    .filter((kind) => kind !== 'cluster');
}

/** Each server's zone for one tag key. Omits servers without such a tag. */
export function zonesOf(servers: readonly ServerModel[], kind: string): ReadonlyMap<ServerName, string> {
  const found = new Map<ServerName, string>();
  for (const zone of zoneKinds(servers).find((known) => known.kind === kind)?.zones ?? [])
    for (const server of zone.servers) found.set(server, zone.name);
  return found;
}

/** A row's replicas by zone, largest first; those on servers without a zone are under `null`. */
export function replicasByZone(
  { cells }: PlacementRow,
  zones: ReadonlyMap<ServerName, string>,
): readonly (readonly [string | null, readonly ServerName[]])[] {
  const found = new Map<string | null, ServerName[]>();
  for (const { server, state } of cells) {
    if (state === 'pending') continue;
    const zone = zones.get(server) ?? null;
    const there = found.get(zone);
    if (there === undefined) found.set(zone, [server]);
    else there.push(server);
  }
  return [...found].sort((a, b) => b[1].length - a[1].length || ((a[0] ?? '') < (b[0] ?? '') ? -1 : 1));
}

/** Counts replicas whether or not their servers respond: an unresponsive replica may come back in place. */
export function spreadOf(row: PlacementRow, zones: ReadonlyMap<ServerName, string>): ZoneSpread {
  const byZone = replicasByZone(row, zones);
  const replicaCount = byZone.reduce((sum, [, servers]) => sum + servers.length, 0);
  const [largest] = byZone;
  const { quorum } = row.stream.group;
  if (largest === undefined || replicaCount < quorum.of) return { kind: 'unknown' };
  if (replicaCount === 1) return { kind: 'single', zone: largest[0] };
  const [zone, servers] = byZone.find(([name]) => name !== null) ?? largest;
  // Replicas of unknown zone could be in any, so conclude only what is certain without them.
  const elsewhere = replicaCount - servers.length;
  const nowhere = byZone.some(([name]) => name === null);
  if (zone !== null && elsewhere === 0) return { kind: 'oneZone', zone };
  if (zone !== null && elsewhere < quorum.need) return { kind: 'majority', zone };
  return nowhere ? { kind: 'unknown' } : { kind: 'spread' };
}
