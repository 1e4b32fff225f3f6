import { demoStreams } from '#scripts/fixture/assets.ts';
import { addStream, generateCluster, type ScriptedCluster } from './cluster.ts';

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const zones = ['az:a', 'az:b', 'az:c', 'az:a', 'az:b'];

/** A simulated version of the demo cluster: five servers in three zones, with the same streams and consumers. */
export function demoCluster(): ScriptedCluster {
  const accounts = ['ORDERS', 'APP'];
  const cluster = generateCluster({ servers, streams: 0, accounts, imports: accounts });
  for (const [index, name] of servers.entries()) cluster.nodes.get(name)!.tags = [zones[index]!];
  cluster.nodes.get('n1')!.clients = [{ cid: 1, started: cluster.now(), account: 'APP', more: { name: 'shop' } }];
  for (const [index, { account, config, consumers = [] }] of demoStreams.entries()) {
    const { tags = [] } = (config['placement'] ?? {}) as { readonly tags?: readonly string[] };
    const fitting = servers.filter((_, at) => tags.every((tag) => tag === zones[at]));
    const copies = Array.from(
      { length: Number(config['num_replicas']) },
      (_, at) => fitting[(index + at) % fitting.length]!,
    );
    addStream(cluster, account.toUpperCase(), config.name, copies, {
      // Mirrors and sourcing streams have no subjects of their own. Simulated messages are years old, so with a max age
      // a consumer would soon be reported as about to lose them.
      config: { subjects: undefined, ...config, ...(consumers.length > 0 && { max_age: 0 }) },
      consumers: consumers.map(({ durable_name: name }) => name),
      consumerStates: new Map(consumers.map((consumer) => [consumer.durable_name, { config: consumer }])),
    });
  }
  return cluster;
}
