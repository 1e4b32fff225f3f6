/** The applications for traffic that is given as a table of subjects and rates. */
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { publishJson, type Application, type Job } from './applications.ts';
import { newId } from './random.ts';
import type { Traffic, Sites, Publishing } from './tables.ts';

/** @returns one for each account */
export function applicationsOf({ clients, traffic, readers, watchers }: Traffic): Application[] {
  return (['orders', 'app'] as const).map((account) => {
    const isOwn = (row: { account: string }) => row.account === account;
    return {
      name: clients[account],
      account,
      jobs: traffic.filter(isOwn).map(jobOf),
      workers: readers.filter(isOwn),
      watchers: watchers.filter(isOwn),
    };
  });
}

/** @returns one on each leaf node, which also reads the consumers there */
export function siteApplications({ servers }: Cluster, { trafficAt, streamsAt }: Sites): Application[] {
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

const jobOf = ({ subject, rate, fields }: Publishing): Job => ({
  rate,
  run: (connection) => publishJson(connection, subject, { id: newId('evt'), at: new Date(), ...fields?.() }),
});
