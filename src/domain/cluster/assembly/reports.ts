import type { ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { Stamp } from '../facts/stamp';
import { blockKey } from '../inventory/inventory';
import type { ClusterModel, ConsumerModel, RaftGroup, StreamModel } from '../model/cluster-model';
import { blocksIn } from './assemble';
import type { StreamRecord } from './stream-record';

/*
 * A row's `asOf` trails while the row does not change. A rate needs the exact time of the reply that last confirmed
 * the row, and that server's clock.
 */

/** Each stream with the latest reply about it. `null`: no responding server reports it. */
export function* reportedStreams(model: ClusterModel): Generator<readonly [StreamModel, Stamp | null]> {
  for (const { rows, records } of blocksIn(model).values())
    for (const [name, stream] of rows) yield [stream, sourceOf(stream.group, records.get(name))?.stamp ?? null];
}

/** Each consumer with its stream and the latest reply about it. `null`: no responding server reports it. */
export function* reportedConsumers(
  model: ClusterModel,
): Generator<readonly [ConsumerModel, StreamModel, Stamp | null]> {
  const blocks = blocksIn(model);
  let stream: StreamModel | undefined;
  let records: readonly StreamRecord[] | undefined;
  for (const consumer of model.consumers.values()) {
    // A stream's consumers follow each other.
    if (stream?.key !== consumer.stream) {
      stream = model.streams.get(consumer.stream);
      records = stream && blocks.get(blockKey(stream.domain, stream.account))?.records.get(stream.name);
    }
    if (stream === undefined) continue;
    const kept = sourceOf(consumer.group, records)?.source.kept.get(stream.name);
    yield [consumer, stream, kept?.consumers?.stamp ?? null];
  }
}

/** When a stream's configuration was last received, which may be long before its placement. */
export function configuredAt(model: ClusterModel, { domain, account, name, group }: StreamModel): LocalMs | null {
  const records = blocksIn(model).get(blockKey(domain, account))?.records.get(name);
  return sourceOf(group, records)?.source.kept.get(name)?.config?.stamp.at ?? null;
}

function sourceOf({ leadership }: RaftGroup, records: readonly StreamRecord[] = []): StreamRecord | undefined {
  const leader: ServerName | null = leadership.kind === 'led' ? leadership.by : null;
  return records.find(({ snapshot }) => snapshot.responding && (leader === null || snapshot.name === leader));
}
