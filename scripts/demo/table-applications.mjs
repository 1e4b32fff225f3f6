// @ts-check
/** The applications for traffic that is given as a table of subjects and rates. */
import { publishJson } from './applications.mjs';
import { newId } from './random.mjs';

/** @typedef {import('./applications.mjs').Application} Application */

/**
 * @param {import('./tables.mjs').Traffic} tables
 * @returns {Application[]} one for each account
 */
export function applicationsOf({ clients, traffic, readers, watchers }) {
  return /** @type {const} */ (['orders', 'app']).map((account) => {
    const isOwn = (/** @type {{ account: string }} */ row) => row.account === account;
    return {
      name: clients[account],
      account,
      jobs: traffic.filter(isOwn).map(jobOf),
      workers: readers.filter(isOwn),
      watchers: watchers.filter(isOwn),
    };
  });
}

/**
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @param {import('./tables.mjs').Sites} sites
 * @returns {Application[]} one on each leaf node, which also reads the consumers there
 */
export function siteApplications({ servers }, { trafficAt, streamsAt }) {
  return servers
    .filter(({ kind }) => kind === 'leaf')
    .map((leaf) => ({
      name: `edge-agent@${leaf.name}`,
      account: 'app',
      leaf,
      jobs: trafficAt(leaf.domain ?? '').map(jobOf),
      workers: streamsAt(leaf.domain ?? '').flatMap(({ config, consumers = [] }) =>
        consumers.map(({ durable_name: consumer }) => ({ stream: config.name, consumer })),
      ),
    }));
}

/**
 * @param {import('./tables.mjs').Publishing} publishing
 * @returns {import('./applications.mjs').Job}
 */
const jobOf = ({ subject, rate, fields }) => ({
  rate,
  run: (connection) => publishJson(connection, subject, { id: newId('evt'), at: new Date(), ...fields?.() }),
});
