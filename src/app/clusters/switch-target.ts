import type { ListedCluster } from '#domain/session/installation/served-clusters.ts';
import { streamTabs } from '#text/paths.ts';
import { destinations } from '#app/shell/nav.ts';
import type { RouteInfo } from '#app/shell/route-info.ts';

const tabs: readonly RouteInfo['part'][] = streamTabs.filter((tab) => tab !== 'overview');

/**
 * The address of the same page in another cluster, relative to a cluster's own path. A stream, consumer or bucket stays
 * open. A form gives way to what it is about, and a server to its list, because its name means another machine there.
 */
export function switchTarget(
  { id, key }: Pick<ListedCluster, 'id' | 'key'>,
  { screen, rest, part }: Omit<RouteInfo, 'cluster'>,
): string {
  const destination =
    destinations.find((one) => one.screen === part && rest.length === 0) ??
    destinations.find((one) => one.screen === screen);
  if (key === null || destination === undefined) return `../${id}/`;
  const [account, name, consumer] = rest.map(encodeURIComponent);
  const list = `../${id}/${destination.href(key)}`;
  if (account === undefined || name === undefined || screen === 'servers') return list;
  const below = consumer === undefined ? tabs.filter((tab) => tab === part) : ['consumers', consumer];
  return [list, account, name, ...below].join('/');
}
