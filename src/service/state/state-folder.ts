import { access, chmod, constants, readdir, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import type { EngineDeps } from '../../engine/deps';
import { systemClock } from '../../engine/system-clock';
import { err, ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';
import { FileAuditStore } from './audit-store';
import { FileDocumentStore } from './document-store';
import { inUse, unusable } from './failures';
import { createFolder, folderMode, unlessMissing } from './files';
import { checkFormat, writeFormat } from './format';
import { FileInventoryStore } from './inventory-store';
import { FileKnownClusterStore } from './known-cluster-store';
import { holderOf, takeLock } from './lock';
import { replacementsDone } from './replace-file';
import { safeName } from './safe-name';

/** The folder in which one service keeps what outlives it. */
export interface StateFolder {
  readonly path: string;
  readonly stores: Pick<EngineDeps, 'clusters' | 'inventory' | 'audit' | 'documents'>;
  /** Says where this service listens, for other processes that find the folder in use. */
  announce(url: string): void;
  /** Waits for pending writes and releases the lock. The stores refuse later calls. */
  close(): Promise<void>;
}

export function defaultStateFolder(name: string, env: NodeJS.ProcessEnv): string {
  // systemd lists all of a unit's state directories.
  const [fromSystemd] = env.STATE_DIRECTORY?.split(delimiter) ?? [];
  if (fromSystemd) return fromSystemd;
  const chosen = [env.XDG_STATE_HOME, process.platform === 'win32' ? env.LOCALAPPDATA : undefined];
  const base = chosen.find((path) => path && isAbsolute(path)) ?? join(env.HOME || homedir(), '.local', 'state');
  return join(base, 'conclave', safeName(name));
}

/** Creates the folder if necessary, and locks it. `warn` receives problems that the service can live with. */
export async function openStateFolder(
  path: string,
  warn: (text: string) => void,
): Promise<Result<StateFolder, StartFailure>> {
  const folder = resolve(path);
  let announced: string | null = null;
  let release = () => Promise.resolve();
  const fail = (failure: StartFailure) => release().then(() => err(failure));
  try {
    await createFolder(folder);
    const refusal = await checkFormat(folder);
    if (refusal) return err(refusal);
    const lock = await takeLock(folder, () => announced);
    if (!lock.ok) return err(inUse(folder, lock.error));
    release = lock.value;
    // A newer version may have held the lock until just now.
    const lateRefusal = await checkFormat(folder);
    if (lateRefusal) return await fail(lateRefusal);
    // The root of a volume may belong to someone else. Everything in it is private anyway.
    await chmod(folder, folderMode).catch(() => undefined);
    await writeFormat(folder, warn);
    const stores = await openStores(folder, warn);
    return ok({
      path: folder,
      stores,
      announce: (url) => void (announced = url),
      async close() {
        await Promise.all([stores.audit.close(), stores.clusters.close().then(() => stores.inventory.close())]);
        await stores.documents.close();
        await replacementsDone(folder);
        await release();
      },
    });
  } catch (error) {
    return fail(unusable(folder, error));
  }
}

/** The URL that the service which holds this folder has announced; `null` if there is none. Changes nothing. */
export async function runningAt(path: string): Promise<string | null> {
  const holder = await holderOf(resolve(path)).catch(() => null);
  return holder?.url ?? null;
}

async function openStores(folder: string, warn: (text: string) => void) {
  const clock = systemClock();
  const audit = new FileAuditStore({ folder: await writableFolder(join(folder, 'audit')), clock, warn });
  const inventory = new FileInventoryStore({ folder: await writableFolder(join(folder, 'inventory')), clock, warn });
  const clusters = new FileKnownClusterStore({
    path: join(folder, 'clusters.json'),
    // The audit log and the documents are kept, because they record what people did.
    evict: (cluster) => inventory.remove(cluster).then(() => removeHistory(folder, cluster)),
    warn,
  });
  await audit.prune();
  return { clusters, inventory, audit, documents: new FileDocumentStore(join(folder, 'documents'), warn) };
}

async function removeHistory(folder: string, cluster: string): Promise<void> {
  const history = join(folder, 'history');
  for (const name of (await unlessMissing(readdir(history))) ?? []) {
    if (name.startsWith(`${safeName(cluster)}.`)) await rm(join(history, name), { force: true });
  }
}

async function writableFolder(path: string): Promise<string> {
  await createFolder(path);
  await access(path, constants.R_OK | constants.W_OK);
  return path;
}
