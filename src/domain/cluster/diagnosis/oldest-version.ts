import { lowestVersion } from '#domain/base/version.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';

/** The lowest version of the responding servers, for a finding whose repair depends on it. Empty if it is unknown. */
export function oldestVersion({ servers }: ClusterModel): string {
  const version = lowestVersion(servers.values());
  return version === null ? '' : [version.major, version.minor, version.patch].join('.');
}
