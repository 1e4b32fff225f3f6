import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { memoryAuditStore } from '../../engine/audit-store';
import type { EngineDeps } from '../../engine/deps';
import { memoryInventoryStore } from '../../engine/inventory-store';
import { memoryKnownClusterStore } from '../../engine/known-cluster-store';
import { ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';
import { createFolder } from './files';
import { safeName } from './safe-name';

export interface StateFolder {
  readonly path: string;
  readonly stores: Pick<EngineDeps, 'clusters' | 'inventory' | 'audit'>;
  /** Says where this service listens. */
  announce(url: string): void;
  /** Waits for pending writes and releases the lock. */
  close(): Promise<void>;
}

export function defaultStateFolder(name: string, env: NodeJS.ProcessEnv): string {
  const [fromSystemd] = env.STATE_DIRECTORY?.split(':') ?? [];
  if (fromSystemd) return fromSystemd;
  const chosen = env.XDG_STATE_HOME;
  const base = chosen && isAbsolute(chosen) ? chosen : join(env.HOME || homedir(), '.local', 'state');
  return join(base, 'conclave', safeName(name));
}

export async function openStateFolder(
  path: string,
  _warn: (text: string) => void,
): Promise<Result<StateFolder, StartFailure>> {
  await createFolder(path);
  const stores = { clusters: memoryKnownClusterStore(), inventory: memoryInventoryStore(), audit: memoryAuditStore() };
  return ok({ path, stores, announce: () => undefined, close: () => Promise.resolve() });
}

export function runningAt(_path: string): Promise<string | null> {
  return Promise.resolve(null);
}
