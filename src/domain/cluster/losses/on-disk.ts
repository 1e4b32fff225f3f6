import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { unrecoveredOn } from '#domain/cluster/model/unrecovered-streams.ts';
import type { WatchedStream } from './watched-stream.ts';

/** Servers that are set up as before report such a stream within this time (ms). */
const timeToReturn: DurationMs = 90_000;

/** Whether a stream that no server reports is only not running. That holds through the restart which mends it. */
export function mayBeOnDisk({ servers, now }: ClusterModel, watched: WatchedStream): boolean {
  const { domain, account, name, holders } = watched.held;
  const isChecked = (holder: (typeof holders)[number]) => servers.get(holder)?.health != null;
  const mayHaveIt = (server: ServerModel) => {
    const errors = server.domain === domain ? unrecoveredOn(server) : [];
    if (errors.some((one) => one.account === account && one.stream === name)) return true;
    // Its error may be cut off. And a server that has left its cluster says nothing of the others' streams.
    const isCut = (server.health?.count ?? 0) > (server.health?.errors.length ?? 0);
    return errors.length > 0 && (isCut || !holders.some(isChecked));
  };
  const keepers = [...servers.values()].filter(mayHaveIt).map((server) => server.name);
  if (keepers.length > 0) watched.keepers = keepers;
  if (keepers.length > 0 || watched.keepers?.every(isChecked) === false) watched.onDiskAt = now;
  return watched.onDiskAt !== undefined && now - watched.onDiskAt < timeToReturn;
}
