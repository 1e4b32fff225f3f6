import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ServerPorts } from './ports.ts';
import type { ProcessIdentity } from './process.ts';

export interface ServerRecord {
  name: string;
  ports: ServerPorts;
  /** The last one that was started. */
  process?: ProcessIdentity;
}

/** State that must survive a crash of the parent process. */
export interface ClusterState {
  clusterName: string;
  servers: ServerRecord[];
}

/** @param dir of the cluster */
export const stateFile = (dir: string): string => join(dir, 'state.json');

/** @returns undefined when there is none */
export function readState(file: string): ClusterState | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as ClusterState;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Writes the state synchronously and atomically, so that it lists every started process even after a crash. */
export function writeState(file: string, state: ClusterState): void {
  writeFileSync(`${file}.new`, `${JSON.stringify(state, null, 2)}\n`, { mode: 0o600 });
  renameSync(`${file}.new`, file);
}
