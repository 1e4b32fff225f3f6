import { realisticName, realisticServers, realisticWorkload } from '#scripts/demo/realistic.ts';
import { addStream, generateCluster, nodeOf, type ScriptedCluster } from './cluster.ts';

/** A simulated version of `npm start -- --realistic`. Its R1 streams are on the last server. */
export function realisticCluster(servers: readonly string[] = realisticServers): ScriptedCluster {
  const cluster = generateCluster({ name: realisticName, servers, streams: 0, accounts: ['$G'] });
  const { streams, buckets, clients } = realisticWorkload;
  for (const [index, name] of Object.values(clients).entries())
    nodeOf(cluster, servers[index]!).clients = [{ cid: 1, started: cluster.now(), account: '$G', more: { name } }];
  for (const [index, { config, consumers = [] }] of streams.entries()) {
    const three = [0, 1, 2].map((at) => servers[(index + at) % servers.length]!);
    addStream(cluster, '$G', config.name, config['num_replicas'] === 1 ? servers.slice(-1) : three, {
      config,
      consumers: consumers.map(({ durable_name: name }) => name),
    });
  }
  for (const name of buckets.keyValue)
    addStream(cluster, '$G', `KV_${name}`, servers.slice(0, 3), {
      config: { subjects: [`$KV.${name}.>`], max_msgs_per_subject: 5 },
    });
  for (const name of buckets.objects)
    addStream(cluster, '$G', `OBJ_${name}`, servers.slice(0, 3), {
      config: { subjects: [`$O.${name}.C.>`, `$O.${name}.M.>`] },
    });
  return cluster;
}
