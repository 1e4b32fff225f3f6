import { usesImports } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';

/** The servers to sign in at. A leaf node does not import the accounts' API, see `demoAccounts`. */
export const membersOf = ({ servers }: Cluster) => servers.filter((server) => server.kind === 'member');

/** The users that publish, edit keys and objects, and back up. Conclave cannot use them before nats-server 2.10. */
export const accountUsersOf = ({ version, logins }: Cluster) =>
  usesImports(version) ? [...new Set([logins.orders, logins.app])] : [];

/** What the demo's page gets in exchange for its code. */
export function pageCredentials(cluster: Cluster) {
  const { admin, observer } = cluster.logins;
  return {
    name: cluster.clusterName,
    urls: membersOf(cluster).map((server) => server.wsUrl),
    logins: observer.user === '' ? { admin } : { admin, observer },
    accounts: accountUsersOf(cluster),
  };
}
