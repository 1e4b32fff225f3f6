import { access, chmod, constants, readdir, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import type { Clock } from '../../domain/base/clock';
import type { EngineDeps } from '../../engine/deps';
import { systemClock } from '../../engine/system-clock';
import { err, ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';
import { FileAuditStore } from './audit-store';
import { FileDocumentStore } from './document-store';
import { unusable } from './failures';
import { createFolder, folderMode, isDiskFault, unlessMissing } from './files';
import { FolderLock } from './folder-lock';
import { checkFormat, ensureFormat, hasFormat, writeFormat } from './format';
import { takeOver } from './hand-over';
import { FileInventoryStore } from './inventory-store';
import { FileKnownClusterStore } from './known-cluster-store';
import { holderOf } from './lock';
import { replacementsDone } from './put-file';
import { safeName } from './safe-name';
import { StateDisk } from './state-disk';

/** The folder in which one service keeps what outlives it. */
export interface StateFolder {
  readonly path: string;
  readonly stores: Pick<EngineDeps, 'clusters' | 'inventory' | 'audit' | 'documents'>;
  /** Why it cannot be written, such as `ENOSPC`. `null`: it can. */
  readonly fault: () => string | null;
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
  clock: Pick<Clock, 'now' | 'after'> = systemClock(),
): Promise<Result<StateFolder, StartFailure>> {
  const folder = resolve(path);
  let announced: string | null = null;
  const lock = new FolderLock(folder, { url: () => announced, onMessage: (text) => takeOver(folder, text) });
  const fail = (failure: StartFailure) => lock.release().then(() => err(failure));
  try {
    await createFolder(folder);
    const refusal = (await checkFormat(folder)) ?? (await prepare(folder, lock, warn));
    if (refusal) return await fail(refusal);
    const stores = await openStores(folder, warn);
    const disk = new StateDisk({ folder, clock, warn, lock: () => lock.require() });
    // Shows a failing disk now, and not at the first action.
    await writeFormat(folder).catch(() => undefined);
    return ok({
      path: folder,
      stores,
      fault: () => disk.fault,
      announce: (url) => void (announced = url),
      async close() {
        await Promise.all([stores.audit.close(), stores.clusters.close().then(() => stores.inventory.close())]);
        await stores.documents.close();
        await replacementsDone(folder);
        await disk.close();
        await lock.release();
      },
    });
  } catch (error) {
    return fail(unusable(folder, error));
  }
}

/** A failing disk stops only the first start in a folder. Later, people and alerts depend on the service. */
async function prepare(folder: string, lock: FolderLock, warn: (text: string) => void): Promise<StartFailure | null> {
  try {
    const refusal = await lock.take();
    if (refusal) return refusal;
    // The root of a volume may belong to someone else. Everything in it is private anyway.
    await chmod(folder, folderMode).catch(() => undefined);
    await ensureFormat(folder, warn);
    for (const name of ['audit', 'inventory']) {
      await createFolder(join(folder, name));
      await access(join(folder, name), constants.R_OK | constants.W_OK);
    }
  } catch (error) {
    if (!isDiskFault(error) || !(await hasFormat(folder))) throw error;
  }
  return null;
}

/** The URL that the service which holds this folder has announced; `null` if there is none. Changes nothing. */
export async function runningAt(path: string): Promise<string | null> {
  const holder = await holderOf(resolve(path)).catch(() => null);
  return holder?.url ?? null;
}

async function openStores(folder: string, warn: (text: string) => void) {
  const clock = systemClock();
  const audit = new FileAuditStore({ folder: join(folder, 'audit'), clock, warn });
  const inventory = new FileInventoryStore({ folder: join(folder, 'inventory'), clock, warn });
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
