import { lowestVersion } from '../../base/version';
import type { ClusterModel } from '../model/cluster-model';

/** The lowest version of the responding servers, for a finding whose repair depends on it. Empty if it is unknown. */
export function oldestVersion({ servers }: ClusterModel): string {
  const version = lowestVersion(servers.values());
  return version === null ? '' : [version.major, version.minor, version.patch].join('.');
}
