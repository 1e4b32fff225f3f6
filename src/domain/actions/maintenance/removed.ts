import type { ServerName } from '../../base/ids';
import type { MetaGroup } from '../../cluster/model/cluster-model';
import { peerIdOf } from '../../cluster/raft/peer-id';

/** No longer a peer according to the meta leader, which may know it only by its id. */
export function isRemoved(name: ServerName, meta: MetaGroup | undefined): boolean {
  return (
    meta?.leadership.kind === 'led' &&
    !meta.peers.some(({ server, peer }) => server === name || peer === peerIdOf(name))
  );
}
