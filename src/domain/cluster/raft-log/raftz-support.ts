import { hasFeature, isKnownToLack } from '#domain/base/version.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';

/** Whether every responding server supports RAFTZ. */
export function supportsRaftz({ servers }: Pick<ClusterModel, 'servers'>): boolean {
  const responding = [...servers.values()].filter(({ presence }) => presence.kind === 'answering');
  return responding.length > 0 && responding.every(({ version }) => hasFeature(version, 'raftz'));
}

/** Whether a responding server is known to be too old. If none responds, or a version is unknown, neither this nor {@link supportsRaftz} holds. */
export function predatesRaftz({ servers }: Pick<ClusterModel, 'servers'>): boolean {
  return [...servers.values()].some(
    ({ presence, version }) => presence.kind === 'answering' && isKnownToLack(version, 'raftz'),
  );
}
