import { sameItems } from '#domain/base/equality.ts';
import { consumerKey } from '#domain/base/ids.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import type { ListedAsset, ListedStream } from '#domain/cluster/facts/api-facts.ts';
import type { ConsumerModel, ConsumerSource, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersByKey } from '#domain/cluster/model/consumer-index.ts';
import { deliveryOf } from '#domain/cluster/model/delivery.ts';
import { noConsumers } from '#domain/cluster/model/stream-consumers.ts';
import { isStuck } from '#domain/cluster/raft/leadership.ts';
import { consumerMark, consumerReplicaCount } from '#domain/cluster/assembly/consumer-group.ts';
import { sameConsumer } from '#domain/cluster/assembly/same-row.ts';
import type { AssemblyContext } from '#domain/cluster/assembly/server-snapshots.ts';
import { listedGroup, listedStamp } from './group.ts';

/** The consumers of a listed stream. */
export function listedConsumerRows(
  context: AssemblyContext,
  stream: StreamModel,
  { consumers }: ListedStream,
  isOutdated: boolean,
  known: ConsumerSet = noConsumers,
): ConsumerSet {
  const assets = [...(consumers?.items.values() ?? [])];
  const rows = assets.flatMap((asset) => listedConsumerRow(context, stream, asset, isOutdated, known) ?? []);
  if (rows.length === 0) return noConsumers;
  return {
    rows: sameItems(known.rows, rows) ? known.rows : rows,
    sources: rows.map((row) => listedSource(row, consumers?.items.get(row.name))),
  };
}

/** `null`: no server has ever answered for it, so it has nothing to show. */
export function listedConsumerRow(
  context: AssemblyContext,
  stream: StreamModel,
  asset: ListedAsset<ReportedConsumer>,
  isOutdated: boolean,
  known: ConsumerSet,
): ConsumerModel | null {
  if (asset.report === null) return null;
  const { detail, stamp } = asset.report;
  const key = consumerKey(stream.key, detail.name);
  const previous = consumersByKey(known.rows).get(key);
  const configured = detail.config && consumerReplicaCount(detail.config, stream);
  const { group, replicas, isLost } = listedGroup(context, { asset, configured, isOutdated, previous });
  const { leadership, quorum } = group;
  const isLed = leadership.kind === 'led';
  const delivery = isLed ? deliveryOf(detail, detail.config, stamp.time) : 'open';
  const isDown = isLost || isStuck(leadership, asset.askedAt);
  const row: ConsumerModel = {
    key,
    stream: stream.key,
    replicas,
    delivery,
    mark: isDown ? 'crit' : consumerMark(context, { leadership, quorum, replicas, delivery }),
    asOf: stamp.at,
    ...detail,
    group,
    pending: isLed ? detail.pending : null,
  };
  return previous && sameConsumer(previous, row) ? previous : row;
}

export function listedSource({ group }: ConsumerModel, asset: ListedAsset<unknown> | undefined): ConsumerSource | null {
  const stamp = listedStamp(group, asset);
  return asset && stamp ? { stamp, state: asset.askedAt } : null;
}
