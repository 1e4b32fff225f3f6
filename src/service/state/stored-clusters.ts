import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { unlessMissing } from './files.ts';
import { keyOfSafeName } from './safe-name.ts';

/** The files that a state folder has under one cluster's key. */
export interface StoredCluster {
  /** What their names begin with. */
  readonly name: string;
  readonly key: string;
  readonly writtenAt: number;
}

/** Found by their files, because `clusters.json` may have lost them. The last written comes first. */
export async function storedClusters(folder: string): Promise<readonly StoredCluster[]> {
  const written = new Map<string, number>();
  for (const kind of ['audit', 'documents', 'history', 'inventory'])
    for (const file of (await unlessMissing(readdir(join(folder, kind)))) ?? []) {
      const [name] = /^[a-z0-9-]*_[0-9a-f]{16}(?=\.|$)/.exec(file) ?? [];
      const found = name === undefined ? null : await unlessMissing(stat(join(folder, kind, file)));
      if (name !== undefined && found) written.set(name, Math.max(found.mtimeMs, written.get(name) ?? 0));
    }
  return [...written]
    .map(([name, writtenAt]) => ({ name, key: keyOfSafeName(name), writtenAt }))
    .sort((a, b) => b.writtenAt - a.writtenAt);
}
