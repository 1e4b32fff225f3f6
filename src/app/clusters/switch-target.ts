import type { ListedCluster } from '#domain/session/installation/served-clusters.ts';
import { destinations } from '#app/shell/nav.ts';
import type { RouteInfo } from '#app/shell/route-info.ts';

/**
 * The address of the same kind of page in another cluster. The page of a single stream or server, and any form, gives
 * way to its list, because the same name may mean something else there. Relative to a cluster's own path.
 */
export function switchTarget(
  { id, key }: Pick<ListedCluster, 'id' | 'key'>,
  { screen, part }: Pick<RouteInfo, 'screen' | 'part'>,
): string {
  const destination =
    destinations.find((one) => one.screen === part) ?? destinations.find((one) => one.screen === screen);
  return `../${id}/${key === null || destination === undefined ? '' : destination.href(key)}`;
}
