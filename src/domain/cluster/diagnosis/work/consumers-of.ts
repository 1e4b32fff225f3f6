import type { StreamKey } from '../../../base/ids';
import type { ClusterModel, ConsumerModel } from '../../model/cluster-model';

const indexes = new WeakMap<ClusterModel['consumers'], ReadonlyMap<StreamKey, readonly ConsumerModel[]>>();

/** The first call for a model visits all consumers, so ask only about suspects. */
export function consumersOf({ consumers }: ClusterModel, stream: StreamKey): readonly ConsumerModel[] {
  const known = indexes.get(consumers);
  if (known) return known.get(stream) ?? [];
  const index = new Map<StreamKey, ConsumerModel[]>();
  for (const consumer of consumers.values()) {
    const siblings = index.get(consumer.stream);
    if (siblings) siblings.push(consumer);
    else index.set(consumer.stream, [consumer]);
  }
  indexes.set(consumers, index);
  return index.get(stream) ?? [];
}
