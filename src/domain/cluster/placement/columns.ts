import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isZoneTag } from '#domain/cluster/model/zones.ts';
import type { UnreadServers } from './cell.ts';
import { naturalKey } from './natural-key.ts';
import type { PlacementRow } from './row.ts';

/** A server as a column of the matrix. */
export interface PlacementColumn {
  readonly name: ServerName;
  /** `null`: replicas are reported on a server that is unknown. */
  readonly server: ServerModel | null;
  /** The tag that names its zone, for example `az:a`. */
  readonly zone: string | null;
}

export const columnOrders = ['name', 'zone'] as const;
export type ColumnOrder = (typeof columnOrders)[number];

/** The servers that replicas are reported on. Takes a few ms for 10,000 streams, and depends only on the rows. */
export function holdersOf(rows: readonly PlacementRow[]): ReadonlySet<ServerName> {
  const holders = new Set<ServerName>();
  for (const { cells } of rows) for (const { server } of cells) holders.add(server);
  return holders;
}

/**
 * Every server that may hold replicas, with those without JetStream last; then by name, or by cluster and zone first.
 */
export function placementColumns(
  servers: readonly ServerModel[],
  holders: ReadonlySet<ServerName>,
  order: ColumnOrder,
): readonly PlacementColumn[] {
  const known = new Set<ServerName>(servers.map(({ name }) => name));
  const columns: PlacementColumn[] = servers.map((server) => ({
    name: server.name,
    server,
    zone: server.tags.find(isZoneTag) ?? null,
  }));
  for (const name of holders) if (!known.has(name)) columns.push({ name, server: null, zone: null });
  const keys = new Map(columns.map((column) => [column, sortKey(column, order)]));
  return columns.sort((a, b) => ((keys.get(a) ?? '') < (keys.get(b) ?? '') ? -1 : 1));
}

function sortKey({ name, server, zone }: PlacementColumn, order: ColumnOrder): string {
  const stores = server?.jetstream === false ? '1' : '0';
  const place = order === 'zone' ? `${server?.cluster ?? '\uffff'}\n${naturalKey(zone ?? '\uffff')}\n` : '';
  return `${stores}${place}${naturalKey(name)}\n${name}`;
}

/** Responding servers that have not reported their contents. */
export function unreadServers(servers: readonly ServerModel[]): UnreadServers {
  return new Set(
    servers
      .filter(({ presence, replicaCount }) => presence.kind === 'answering' && replicaCount === null)
      .map(({ name }) => name),
  );
}
