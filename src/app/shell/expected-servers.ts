import type { MetaGroup, RoundModel } from '../../domain/cluster/model/cluster-model';

/** A meta group that has started without quorum tells its size, but not the names of its missing peers. */
export function expectedServers({ expected }: Pick<RoundModel, 'expected'>, metas: readonly MetaGroup[]): number {
  return Math.max(expected, ...metas.map(({ leadership, quorum }) => (leadership.kind === 'noQuorum' ? quorum.of : 0)));
}
