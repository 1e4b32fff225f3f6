import { consumerKey } from '../../../base/ids';
import type { ListedStream } from '../../facts/api-facts';
import type { ClusterModel, ConsumerModel, StreamModel } from '../../model/cluster-model';
import { deliveryOf } from '../../model/delivery';
import { isStuck } from '../../raft/leadership';
import { consumerMark, consumerReplicaCount, sameConsumer } from '../consumers';
import type { AssemblyContext } from '../server-snapshots';
import { listedGroup } from './group';

/** The rows of a listed stream's consumers. One that no server has ever answered for has nothing to show. */
export function listedConsumerRows(
  context: AssemblyContext,
  stream: StreamModel,
  { consumers }: ListedStream,
  isOutdated: boolean,
  known: ClusterModel['consumers'] | undefined,
): readonly ConsumerModel[] {
  return [...(consumers?.items ?? [])].flatMap(([name, asset]) => {
    if (asset.report === null) return [];
    const { detail, stamp } = asset.report;
    const key = consumerKey(stream.key, name);
    const previous = known?.get(key);
    const configured = detail.config && consumerReplicaCount(detail.config, stream);
    const { group, replicas, isLost } = listedGroup(context, { asset, configured, isOutdated, previous });
    const isLed = group.leadership.kind === 'led';
    const delivery = isLed ? deliveryOf(detail, detail.config, stamp.time) : 'open';
    const row: ConsumerModel = {
      ...detail,
      key,
      stream: stream.key,
      group,
      replicas,
      delivery,
      mark:
        isLost || isStuck(group.leadership, asset.askedAt)
          ? 'crit'
          : consumerMark(context, { ...group, replicas, delivery }),
      pending: isLed ? detail.pending : null,
      asOf: stamp.at,
    };
    return [previous && sameConsumer(previous, row) ? previous : row];
  });
}
