import type { ClusterModel, MetaGroup } from './cluster-model.ts';

interface Metas {
  readonly link: ClusterModel['link'];
  readonly metas: ClusterModel['metas'] | readonly MetaGroup[];
}

/** How many peers are missing from the model's servers, because they do not respond and no one reports their names. */
export function countUnnamedServers({ link, metas }: Metas): number {
  return link === 'live' ? [...metas.values()].reduce((sum, meta) => sum + unnamedIn(meta), 0) : 0;
}

function unnamedIn({ leadership, quorum, peers }: MetaGroup): number {
  // Until its first election, a group tells its size and lists no peers.
  const isLeaderless = leadership.kind === 'noQuorum' || leadership.kind === 'electing';
  const size = Math.max(peers.length, isLeaderless ? quorum.of : 0);
  return size - peers.filter(({ server }) => server !== null).length;
}
