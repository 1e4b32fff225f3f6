import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { addStream, generateCluster, type ScriptedCluster } from './scripted-server/cluster';

/** Of a file written by the second release. See the README in that folder. */
export const releasedPath = (name: string): string => fileURLToPath(new URL(`second-release/${name}`, import.meta.url));
export const releasedText = (name: string): string => readFileSync(releasedPath(name), 'utf8');
export const releasedJson = (name: string): unknown => JSON.parse(releasedText(name));

/** What an inventory has of a stream. */
export interface ReleasedStream {
  readonly name: string;
  readonly created: number;
  readonly holders: readonly string[];
}

/** A simulated cluster that is recognised as the one in which these streams were seen. */
export function clusterWith(servers: number, streams: readonly ReleasedStream[]): ScriptedCluster {
  const cluster = generateCluster({ servers, streams: 0, accounts: ['APP'], imports: ['APP'] });
  // Later than that release last saw the cluster, and long enough ago to have listed all streams.
  for (const node of cluster.nodes.values()) node.started = cluster.now() - 120_000;
  for (const { name, holders, created } of streams) addStream(cluster, 'APP', name, holders).created = created;
  return cluster;
}
