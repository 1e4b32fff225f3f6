// @ts-check
import { usesImports } from '../cluster/accounts.mjs';

/** @typedef {import('../cluster/cluster.mjs').Cluster} Cluster */

/**
 * The servers to sign in at. A leaf node does not import the accounts' API, see `demoAccounts`.
 * @param {Cluster} cluster
 */
export const membersOf = ({ servers }) => servers.filter((server) => server.kind === 'member');

/**
 * The users that publish, edit keys and objects, and back up. Conclave cannot use them before nats-server 2.10.
 * @param {Cluster} cluster
 */
export const accountUsersOf = ({ version, logins }) =>
  usesImports(version) ? [...new Set([logins.orders, logins.app])] : [];

/**
 * What the demo's page gets in exchange for its code.
 * @param {Cluster} cluster
 */
export function pageCredentials(cluster) {
  const { admin, observer } = cluster.logins;
  return {
    name: cluster.clusterName,
    urls: membersOf(cluster).map((server) => server.wsUrl),
    logins: observer.user === '' ? { admin } : { admin, observer },
    accounts: accountUsersOf(cluster),
  };
}
