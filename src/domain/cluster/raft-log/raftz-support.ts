import { isAtLeast } from '../../base/version';
import type { ClusterModel } from '../model/cluster-model';

/** The first version with RAFTZ. */
const raftzSince = { major: 2, minor: 10, patch: 26, pre: '' } as const;

/** Whether every responding server supports RAFTZ. */
export function supportsRaftz({ servers }: Pick<ClusterModel, 'servers'>): boolean {
  const answering = [...servers.values()].filter(({ presence }) => presence.kind === 'answering');
  return answering.length > 0 && answering.every(({ version }) => isAtLeast(version, raftzSince));
}
