import { access, chmod, constants } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import type { Clock } from '#domain/base/clock.ts';
import { systemClock } from '#engine/system-clock.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { unusable } from './failures.ts';
import { createFolder, folderMode, isDiskFault } from './files.ts';
import { FolderLock } from './folder-lock.ts';
import { checkFormat, ensureFormat, hasFormat, writeFormat } from './format.ts';
import { takeOver } from './hand-over.ts';
import { holderOf } from './lock.ts';
import { safeName } from './safe-name.ts';
import { StateDisk } from './state-disk.ts';
import { openStores, type StateStores } from './state-stores.ts';

/** The folder in which one service keeps what outlives it. */
export interface LockedFolder {
  readonly path: string;
  /** Why it cannot be written, such as `ENOSPC`. `null`: it can. */
  readonly fault: () => string | null;
  /** For another thread that writes to it: rejects unless this service has the lock. */
  readonly requireLock: () => Promise<void>;
  /** Why that thread cannot write. `null`: it can again. */
  readonly noteFault: (cause: string | null) => void;
  /** Says where this service listens, for other processes that find the folder in use. */
  announce(url: string): void;
  /** Waits for pending writes and releases the lock. */
  close(): Promise<void>;
}

export type StateFolder = LockedFolder & Pick<StateStores, 'stores'>;

export function defaultStateFolder(name: string, env: NodeJS.ProcessEnv): string {
  // systemd lists all of a unit's state directories.
  const [fromSystemd] = env.STATE_DIRECTORY?.split(delimiter) ?? [];
  if (fromSystemd) return fromSystemd;
  const chosen = [env.XDG_STATE_HOME, process.platform === 'win32' ? env.LOCALAPPDATA : undefined];
  const base = chosen.find((path) => path && isAbsolute(path)) ?? join(env.HOME || homedir(), '.local', 'state');
  return join(base, 'conclave', safeName(name));
}

/** Creates the folder if necessary, and locks it. `warn` receives problems that the service can live with. */
export async function lockStateFolder(
  path: string,
  warn: (text: string) => void,
  clock: Pick<Clock, 'now' | 'after'> = systemClock(),
): Promise<Result<LockedFolder, StartFailure>> {
  const folder = resolve(path);
  let announced: string | null = null;
  const lock = new FolderLock(folder, { url: () => announced, onMessage: (text) => takeOver(folder, text) });
  const fail = (failure: StartFailure) => lock.release().then(() => err(failure));
  try {
    await createFolder(folder);
    const refusal = (await checkFormat(folder)) ?? (await prepare(folder, lock, warn));
    if (refusal) return await fail(refusal);
    const disk = new StateDisk({ folder, clock, warn, lock: () => lock.require() });
    // Shows a failing disk now, and not at the first action.
    await writeFormat(folder).catch(() => undefined);
    return ok({
      path: folder,
      fault: () => disk.fault,
      requireLock: () => lock.require(),
      noteFault: (cause) => disk.note(folder, cause),
      announce: (url) => void (announced = url),
      async close() {
        await disk.close();
        await lock.release();
      },
    });
  } catch (error) {
    return fail(unusable(folder, error));
  }
}

/** Locks the folder, and opens its stores in this thread. */
export async function openStateFolder(
  ...[path, warn, clock]: Parameters<typeof lockStateFolder>
): Promise<Result<StateFolder, StartFailure>> {
  const locked = await lockStateFolder(path, warn, clock);
  if (!locked.ok) return locked;
  const { stores, close } = await openStores(locked.value.path, warn);
  return ok({ ...locked.value, stores, close: () => close().then(() => locked.value.close()) });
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
