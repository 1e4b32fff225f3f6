import { compare, type Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { PlacementCell } from './cell.ts';
import {
  constraintsOf,
  freeBytes,
  obstacles,
  type PlacementConstraints,
  type PlacementContext,
  type PlacementObstacle,
} from './constraints.ts';
import type { PlacementRow } from './row.ts';

/** Why a server has a replica, or why it has none, as codes and values for a message. */
export interface PlacementExplanation {
  readonly row: PlacementRow;
  readonly server: ServerName;
  /** `null`: no replica on this server. */
  readonly cell: PlacementCell | null;
  readonly wishes: PlacementConstraints;
  /**
   * `null` if the server is unknown. For an existing replica: the constraints that the server does not meet, or no
   * longer meets.
   */
  readonly obstacles: readonly PlacementObstacle[] | null;
  /** Servers that could take a replica and have none, in the meta leader's order of preference. */
  readonly candidates: readonly ServerName[];
}

export function explain(row: PlacementRow, server: ServerName, context: PlacementContext): PlacementExplanation {
  const constraints = constraintsOf(row.stream, context);
  const cell = row.cells.find((known) => known.server === server) ?? null;
  const others = row.cells.map((known) => known.server).filter((name) => name !== server);
  const model = context.servers.get(server);
  return {
    row,
    server,
    cell,
    wishes: constraints,
    obstacles: model === undefined ? null : obstacles(row.stream, constraints, model, others, context, cell !== null),
    candidates: candidatesFor(row, constraints, context),
  };
}

/**
 * Uses the server's order: fewest HA assets (for replicated streams), then most free storage, then fewest streams
 * (2.15.1, `selectPeerGroup`).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8067
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8083
 */
export function candidatesFor(
  row: PlacementRow,
  constraints: PlacementConstraints,
  context: PlacementContext,
): readonly ServerName[] {
  const holders = row.cells.map(({ server }) => server);
  const fitting: ServerModel[] = [];
  for (const server of context.servers.values())
    if (!holders.includes(server.name) && obstacles(row.stream, constraints, server, holders, context).length === 0)
      fitting.push(server);
  const replicated = (row.stream.configuredReplicas ?? holders.length) > 1;
  return fitting
    .sort(
      (a, b) =>
        (replicated ? assets(a) - assets(b) : 0) ||
        compareFree(freeBytes(b, constraints.storage), freeBytes(a, constraints.storage)) ||
        (a.replicaCount ?? 0) - (b.replicaCount ?? 0) ||
        (a.name < b.name ? -1 : 1),
    )
    .map(({ name }) => name);
}

const assets = ({ totals }: ServerModel) => totals?.haAssets ?? Number.POSITIVE_INFINITY;

function compareFree(a: Count | 'unlimited' | null, b: Count | 'unlimited' | null): number {
  // In the server's order, a limit of -1 counts as no free space.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L7996
  return compare(a === 'unlimited' || a === null ? 0 : a, b === 'unlimited' || b === null ? 0 : b);
}
