import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { addStream, generateCluster, type ScriptedCluster } from './scripted-server/cluster.ts';

/** What an inventory has of a stream. */
export interface ReleasedStream {
  readonly name: string;
  readonly created: number;
  readonly holders: readonly string[];
}

/** Reads the files that a release wrote. See the README in its folder. */
export function releasedFiles(release: 'second-release' | 'third-release' | 'fourth-release') {
  const releasedPath = (name: string) => join(import.meta.dirname, release, name);
  const releasedText = (name: string) => readFileSync(releasedPath(name), 'utf8');
  /** The files in this folder or below it whose names have this ending. */
  const textsIn = (folder: string, ending: string) =>
    readdirSync(releasedPath(folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith(ending))
      .map((name) => releasedText(`${folder}/${name}`));
  return {
    releasedPath,
    releasedText,
    releasedJson: (name: string): unknown => JSON.parse(releasedText(name)),
    textsIn,
    streamsIn: (state: string) =>
      textsIn(`${state}/inventory`, '.json').flatMap(
        (text) => (JSON.parse(text) as { streams: ReleasedStream[] }).streams,
      ),
    historyItems: (part: string, state = 'state') =>
      textsIn(`${state}/history`, `.${part}.json`).flatMap((text) => (JSON.parse(text) as { items: object[] }).items),
    documentOf: (name: string, state = 'state') =>
      (JSON.parse(textsIn(`${state}/documents`, `${name}.1.json`)[0]!) as { value: object }).value,
    /** The last state of each entry that has ended. */
    auditEntries: () =>
      textsIn('state/audit', '.jsonl')
        .flatMap((text) => text.trimEnd().split('\n'))
        .map((line) => JSON.parse(line) as { end: object | null })
        .filter(({ end }) => end !== null),
  };
}

/** A simulated cluster that is recognised as the one in which these streams were seen. */
export function clusterWith(servers: number, streams: readonly ReleasedStream[]): ScriptedCluster {
  const cluster = generateCluster({ servers, streams: 0, accounts: ['APP'], imports: ['APP'] });
  // Later than that release last saw the cluster, and long enough ago to have listed all streams.
  for (const node of cluster.nodes.values()) node.started = cluster.now() - 120_000;
  for (const { name, holders, created } of streams) addStream(cluster, 'APP', name, holders).created = created;
  return cluster;
}
