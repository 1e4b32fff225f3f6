import type { DomainName } from '#domain/base/ids.ts';
import type { ClusterModel } from './cluster-model.ts';
import { isResponding } from './presence.ts';

/**
 * Whether a domain's servers report streams but nothing of themselves, as they do to a tenant's own user. Only a request
 * then shows whether there is a meta leader.
 */
export function isMetaHidden({ metas, servers }: Pick<ClusterModel, 'metas' | 'servers'>, domain: DomainName): boolean {
  if (metas.has(domain)) return false;
  const own = [...servers.values()].filter((one) => one.domain === domain && one.jetstream === true);
  return (
    own.every(({ totals }) => totals === null) &&
    own.some(({ presence, replicaCount }) => isResponding(presence) && replicaCount !== null)
  );
}
