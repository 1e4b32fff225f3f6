import { oncePer } from '#lib/once-per.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import { blockKey } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { blocksIn } from './assemble.ts';
import { listedStamp } from './listed/group.ts';
import { reportingRecord } from './stream-record.ts';

/*
 * A row's `asOf` trails while the row does not change. A rate needs the exact time of the reply that last confirmed
 * the row, and that server's clock.
 */

/** Each stream with the latest reply about it. `null`: no responding server reports it. */
export const reportedStreams = oncePer((model: ClusterModel) => [...streamReports(model)]);

function* streamReports(model: ClusterModel): Generator<readonly [StreamModel, Stamp | null]> {
  for (const { rows, records, listed } of blocksIn(model).values())
    for (const [name, stream] of rows) {
      const stamp = listed
        ? listedStamp(stream.group, listed.streams.get(name))
        : reportingRecord(stream.group, records.get(name))?.stamp;
      yield [stream, stamp ?? null];
    }
}

/** When a stream's configuration was last received, which may be long before its placement. */
export function configuredAt(model: ClusterModel, { domain, account, name, group }: StreamModel): LocalMs | null {
  const block = blocksIn(model).get(blockKey(domain, account));
  if (block?.listed) return listedStamp(group, block.listed.streams.get(name))?.at ?? null;
  return reportingRecord(group, block?.records.get(name))?.source.kept.get(name)?.config?.stamp.at ?? null;
}
