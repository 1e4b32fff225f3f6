import { usesImports, type Login } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ServerInfo } from '#scripts/cluster/server.ts';

interface PageCredentials {
  name: string;
  urls: string[];
  logins: { admin: Login; observer?: Login };
  accounts: Login[];
}

/** The servers to sign in at. A leaf node does not import the accounts' API, see `demoAccounts`. */
export const membersOf = ({ servers }: Cluster): ServerInfo[] => servers.filter((server) => server.kind === 'member');

/** The users that publish, edit keys and objects, and back up. Conclave cannot use them before nats-server 2.10. */
export const accountUsersOf = ({ version, logins }: Cluster): Login[] =>
  usesImports(version) ? [...new Set([logins.orders, logins.app])] : [];

/** What the demo's page gets in exchange for its code. */
export function pageCredentials(cluster: Cluster): PageCredentials {
  const { admin, observer } = cluster.logins;
  return {
    name: cluster.clusterName,
    urls: membersOf(cluster).map((server) => server.wsUrl),
    logins: observer.user === '' ? { admin } : { admin, observer },
    accounts: accountUsersOf(cluster),
  };
}
