import type { ServerName } from '../../base/ids';
import type { StreamModel } from '../../cluster/model/cluster-model';
import { isInService } from '../../cluster/model/presence';
import type { EvacuationCluster } from '../evacuation/evacuation';
import { leaderOf } from '../preconditions/group';

/** In the order in which a URL holds them. The last two are of one server. */
export const comparedFigures = ['servers', 'streams', 'healthy', 'consumers', 'replicas', 'leaders'] as const;

/** The figures that are compared before and after a maintenance. */
export function figuresOf({ servers, streams }: EvacuationCluster, server: ServerName | null): readonly number[] {
  const count = (test: (stream: StreamModel) => boolean) => streams.filter(test).length;
  const ofCluster = [
    servers.filter(({ presence }) => isInService(presence)).length,
    streams.length,
    count(({ health }) => health === 'healthy'),
    streams.reduce((sum, { consumers }) => sum + (consumers?.count ?? 0), 0),
  ];
  if (server === null) return ofCluster;
  const held = count(({ replicas }) => replicas.some((replica) => replica.server === server));
  return [...ofCluster, held, count((stream) => leaderOf(stream) === server)];
}

/** Reads `figures.join('.')`. Returns nothing for any other text. */
export function readFigures(text: string): readonly number[] {
  return /^\d{1,9}(\.\d{1,9}){3,5}$/.test(text) ? text.split('.').map(Number) : [];
}
