import { dirname } from 'node:path';
import * as v from 'valibot';
import { clusterName, serverId } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { clustersToEvict, type KnownCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import type { KnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { Serial } from '#lib/serial.ts';
import { folderClosed } from './files.ts';
import { readJsonFile } from './json-file.ts';
import { replaceOrHold } from './replace-file.ts';
import { storedClusters } from './stored-clusters.ts';

export interface FileKnownClusterStoreDeps {
  readonly path: string;
  /** Removes what is stored for a cluster that is no longer known. */
  readonly evict: (cluster: string) => Promise<void>;
  readonly warn: (text: string) => void;
}

const knownClusters = v.array(
  v.object({
    store: v.string(),
    clusters: v.array(v.pipe(v.string(), v.transform(clusterName))),
    runs: v.array(v.pipe(v.string(), v.transform(serverId))),
    seenAt: v.pipe(v.number(), v.transform(localMs)),
    inherited: v.boolean(),
    scope: v.optional(v.string()),
    systemUser: v.optional(v.string()),
  }),
);

/** Keeps the known clusters in one file. */
export class FileKnownClusterStore implements KnownClusterStore {
  readonly #deps: FileKnownClusterStoreDeps;
  readonly #serial = new Serial();

  constructor(deps: FileKnownClusterStoreDeps) {
    this.#deps = deps;
  }

  settle(choose: (known: readonly KnownCluster[]) => KnownCluster | null): Promise<KnownCluster | null> {
    const { path, evict, warn } = this.#deps;
    return this.#serial.run(async () => {
      const listed = (await readJsonFile(path, knownClusters, warn)) ?? [];
      const known = listed.length > 0 ? listed : await recovered(dirname(path));
      const chosen = choose(known);
      if (!chosen) return null;
      const evicted = clustersToEvict(known, chosen);
      // First, so that a crash leaves no files that nothing refers to.
      for (const { store } of evicted) await evict(store);
      const others = listed.filter((one) => one.store !== chosen.store && !evicted.includes(one));
      await replaceOrHold(path, `${JSON.stringify([chosen, ...others])}\n`);
      return chosen;
    });
  }

  close(): Promise<void> {
    return this.#serial.close(folderClosed);
  }
}

/** Without the file, the state that was written last is still the label's. Its streams tell whether it fits. */
async function recovered(folder: string): Promise<readonly KnownCluster[]> {
  const [last] = await storedClusters(folder);
  return last ? [{ store: last.key, clusters: [], runs: [], seenAt: localMs(0), inherited: true }] : [];
}
