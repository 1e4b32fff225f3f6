import { clusterName, serverName } from '#domain/base/ids.ts';
import type { ClusterModel, ReplicaModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import {
  holdersOf,
  placementColumns,
  unreadServers,
  type ColumnOrder,
  type PlacementColumn,
} from '#domain/cluster/placement/columns.ts';
import { placementRow, type PlacementRow } from '#domain/cluster/placement/row.ts';
import type { JszTotals, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { aCluster, streamConfig, type StreamSpec } from './builders.ts';
import { modelOf } from './replay.ts';

/** The placement screen's view of a model. */
export interface PlacementFixture {
  readonly servers: readonly ServerModel[];
  readonly rows: readonly PlacementRow[];
  readonly columns: readonly PlacementColumn[];
}

export function placed(model: ClusterModel, order: ColumnOrder = 'name'): PlacementFixture {
  const servers = [...model.servers.values()];
  const rows = [...model.streams.values()].map((stream) => placementRow(stream, unreadServers(servers)));
  return { servers, rows, columns: placementColumns(servers, holdersOf(rows), order) };
}

/** Healthy servers n1 to n5, with one stream on some of them. */
export function oneStream(on: readonly string[], spec: Partial<StreamSpec> = {}): ClusterModel {
  const cluster = aCluster()
    .withServers('n1', 'n2', 'n3', 'n4', 'n5')
    .withStream('S', on, { config: true, ...spec });
  return modelOf(cluster.poll(0), 100);
}

/** The only stream of {@link oneStream}, with another configuration. */
export function theStream(model: ClusterModel, config: Partial<ReportedStreamConfig> = {}): StreamModel {
  const [stream] = model.streams.values();
  if (stream === undefined) throw new Error('no stream');
  const replicas = stream.configuredReplicas ?? stream.replicas.length;
  return { ...stream, config: { ...streamConfig({ name: stream.name, replicas }), ...config } };
}

export interface ServerChange extends Partial<
  Pick<ServerModel, 'tags' | 'jetstream' | 'isDisabled' | 'presence' | 'metaRole' | 'version'>
> {
  readonly cluster?: string;
  readonly totals?: Partial<JszTotals> | null;
}

/** The servers of a model, some of them changed. */
export function serversWith(
  model: ClusterModel,
  changes: Readonly<Record<string, ServerChange>>,
): readonly ServerModel[] {
  return [...model.servers.values()].map((server) => {
    const { cluster, totals, ...rest } = changes[server.name] ?? {};
    return {
      ...server,
      ...rest,
      ...(cluster === undefined ? {} : { cluster: clusterName(cluster) }),
      ...(totals === undefined ? {} : { totals: totals && server.totals && { ...server.totals, ...totals } }),
    };
  });
}

/** A stream with one replica changed. */
export function withChangedReplica(stream: StreamModel, server: string, change: Partial<ReplicaModel>): StreamModel {
  const replicas = stream.replicas.map((replica) =>
    replica.server === serverName(server) ? { ...replica, ...change } : replica,
  );
  return { ...stream, replicas };
}

/** The same model with every server on the given version and at its HA asset limit. */
export function atAssetLimit(model: ClusterModel, version: string): ClusterModel {
  const servers = [...model.servers.values()].map((server) => {
    const totals = server.totals && { ...server.totals, haAssets: 21, maxHaAssets: 20 };
    return [server.name, { ...server, version, totals }] as const;
  });
  return { ...model, servers: new Map(servers) };
}
