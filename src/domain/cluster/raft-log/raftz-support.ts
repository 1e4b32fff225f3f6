import { isAtLeast } from '#domain/base/version.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';

/** The first version with RAFTZ. */
const raftzSince = { major: 2, minor: 10, patch: 26, pre: '' } as const;

/** Whether every responding server supports RAFTZ. */
export function supportsRaftz({ servers }: Pick<ClusterModel, 'servers'>): boolean {
  const responding = [...servers.values()].filter(({ presence }) => presence.kind === 'answering');
  return responding.length > 0 && responding.every(({ version }) => isAtLeast(version, raftzSince));
}

/** Whether a responding server is known to be too old. If none responds, or a version is unknown, neither this nor {@link supportsRaftz} holds. */
export function predatesRaftz({ servers }: Pick<ClusterModel, 'servers'>): boolean {
  return [...servers.values()].some(
    ({ presence, version }) => presence.kind === 'answering' && version !== null && !isAtLeast(version, raftzSince),
  );
}
