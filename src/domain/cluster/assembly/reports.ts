import type { ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { StreamState } from '../../replies/jsz';
import type { ListedAsset } from '../facts/api-facts';
import type { Stamp } from '../facts/stamp';
import { blockKey } from '../inventory/inventory';
import type { ClusterModel, ConsumerModel, RaftGroup, StreamModel } from '../model/cluster-model';
import { blocksIn } from './assemble';
import type { StreamRecord } from './stream-record';
import type { StreamBlock } from './streams';

/*
 * A row's `asOf` trails while the row does not change. A rate needs the exact time of the reply that last confirmed
 * the row, and that server's clock.
 */

/** Each stream with the latest reply about it. `null`: no responding server reports it. */
export const reportedStreams = oncePerModel(streamReports);

/** Each consumer with its stream and the latest reply about it. `null`: no responding server reports it. */
export const reportedConsumers = oncePerModel(consumerReports);

/** The balances, the charts and many rules walk the same model. */
function oncePerModel<Item>(walk: (model: ClusterModel) => Iterable<Item>): (model: ClusterModel) => readonly Item[] {
  const walked = new WeakMap<ClusterModel, readonly Item[]>();
  return (model) => {
    const items = walked.get(model) ?? [...walk(model)];
    walked.set(model, items);
    return items;
  };
}

function* streamReports(model: ClusterModel): Generator<readonly [StreamModel, Stamp | null]> {
  for (const { rows, records, listed } of blocksIn(model).values())
    for (const [name, stream] of rows) {
      const stamp = listed
        ? listedStamp(stream.group, listed.streams.get(name))
        : sourceOf(stream.group, records.get(name))?.stamp;
      yield [stream, stamp ?? null];
    }
}

function* consumerReports(model: ClusterModel): Generator<readonly [ConsumerModel, StreamModel, Stamp | null]> {
  const blocks = blocksIn(model);
  let stream: StreamModel | undefined;
  let block: StreamBlock | undefined;
  for (const consumer of model.consumers.values()) {
    // A stream's consumers follow each other.
    if (stream?.key !== consumer.stream) {
      stream = model.streams.get(consumer.stream);
      block = stream && blocks.get(blockKey(stream.domain, stream.account));
    }
    if (stream === undefined) continue;
    const stamp = block?.listed
      ? listedStamp(consumer.group, block.listed.streams.get(stream.name)?.consumers?.items.get(consumer.name))
      : sourceOf(consumer.group, block?.records.get(stream.name))?.source.kept.get(stream.name)?.consumers?.stamp;
    yield [consumer, stream, stamp ?? null];
  }
}

/** The stream's state in the reply about a consumer, or, if that has none, when the reply was requested. */
export function stateBeside(
  model: ClusterModel,
  { group }: ConsumerModel,
  stream: StreamModel,
): StreamState | LocalMs | undefined {
  const { domain, account, name } = stream;
  const block = blocksIn(model).get(blockKey(domain, account));
  if (block?.listed) return block.listed.streams.get(name)?.consumers?.askedAt;
  return sourceOf(group, block?.records.get(name))?.source.kept.get(name)?.consumers?.state;
}

/** When a stream's configuration was last received, which may be long before its placement. */
export function configuredAt(model: ClusterModel, { domain, account, name, group }: StreamModel): LocalMs | null {
  const block = blocksIn(model).get(blockKey(domain, account));
  if (block?.listed) return listedStamp(group, block.listed.streams.get(name))?.at ?? null;
  return sourceOf(group, block?.records.get(name))?.source.kept.get(name)?.config?.stamp.at ?? null;
}

function listedStamp({ quorum }: RaftGroup, asset: ListedAsset<unknown> | undefined): Stamp | undefined {
  return asset?.missing === null && quorum.have !== 0 ? asset.report?.stamp : undefined;
}

function sourceOf({ leadership }: RaftGroup, records: readonly StreamRecord[] = []): StreamRecord | undefined {
  const leader: ServerName | null = leadership.kind === 'led' ? leadership.by : null;
  return records.find(({ snapshot }) => snapshot.responding && (leader === null || snapshot.name === leader));
}
