import type { ServerName } from '#domain/base/ids.ts';
import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';

/** No longer a peer according to the meta leader, which may know it only by its id. */
export function isRemoved(name: ServerName, meta: MetaGroup | undefined): boolean {
  return (
    meta?.leadership.kind === 'led' &&
    !meta.peers.some(({ server, peer }) => server === name || peer === peerIdOf(name))
  );
}
