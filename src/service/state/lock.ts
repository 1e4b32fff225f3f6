/**
 * The lock is a listening socket, because the system closes that however its process ends. Its file stays behind,
 * though, and removing a stale file by a fixed name could remove another process's new one. So each process names its
 * socket at random, listens in a folder of its own, and renames that folder to `conclave.lock`. This is atomic, and
 * fails while the target contains a socket.
 */
import { createHash, randomBytes } from 'node:crypto';
import { chmod, mkdir, readdir, realpath, rename, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { err, ok, type Result } from '#lib/result.ts';
import { errorCode, fileMode, folderMode, unlessMissing } from './files.ts';
import { askHolder, listenAsHolder, type LockDuties, type LockHolder } from './lock-socket.ts';

/** The names of the lock, and of the folders that compete for it, start with this. */
export const lockName = 'conclave.lock';

export type ReleaseLock = () => Promise<void>;

export function takeLock(folder: string, duties: LockDuties): Promise<Result<ReleaseLock, LockHolder>> {
  return process.platform === 'win32' ? takePipe(folder, duties) : takeSocket(folder, duties);
}

/** `null` if the folder is not locked. The holder is sent the `message`; nothing else changes. */
export async function holderOf(folder: string, message = ''): Promise<LockHolder | null> {
  if (process.platform === 'win32') return askHolder(await pipeOf(folder));
  const [socket] = await socketsIn(join(folder, lockName));
  return socket === undefined ? null : askHolder(socket, message);
}

async function takeSocket(folder: string, duties: LockDuties): Promise<Result<ReleaseLock, LockHolder>> {
  const id = randomBytes(6).toString('base64url');
  const lock = join(folder, lockName);
  const own = `${lock}.${id}`;
  await mkdir(own, folderMode);
  try {
    const server = await listenAsHolder(join(own, id), duties);
    const holder = await moveIn(own, id, lock).catch((error: unknown) => {
      server.close();
      throw error;
    });
    if (holder) {
      server.close();
      return err(holder);
    }
    return ok(async () => {
      server.close();
      // Only tidies up: a closed socket is no lock, and the next holder may have moved in already.
      await rm(join(lock, id))
        .then(() => rmdir(lock))
        .catch(() => undefined);
    });
  } finally {
    await rm(own, { recursive: true, force: true });
  }
}

/** Resolves with the process that is in the way, or with `null` once `own` has become the lock. */
async function moveIn(own: string, id: string, lock: string): Promise<LockHolder | null> {
  await chmod(join(own, id), fileMode);
  for (;;) {
    try {
      await rename(own, lock);
      return null;
    } catch (error) {
      if (errorCode(error) !== 'ENOTEMPTY' && errorCode(error) !== 'EEXIST') throw error;
    }
    for (const socket of await socketsIn(lock)) {
      const holder = await askHolder(socket);
      if (holder) return holder;
      await rm(socket, { force: true });
    }
  }
}

async function socketsIn(lock: string): Promise<readonly string[]> {
  return ((await unlessMissing(readdir(lock))) ?? []).map((name) => join(lock, name));
}

/** A named pipe leaves nothing behind, so listening on it is enough. */
async function takePipe(folder: string, duties: LockDuties): Promise<Result<ReleaseLock, LockHolder>> {
  const pipe = await pipeOf(folder);
  for (;;) {
    try {
      const server = await listenAsHolder(pipe, duties);
      return ok(() => Promise.resolve(void server.close()));
    } catch (error) {
      if (errorCode(error) !== 'EADDRINUSE') throw error;
    }
    const holder = await askHolder(pipe);
    if (holder) return err(holder);
  }
}

async function pipeOf(folder: string): Promise<string> {
  const path = (await realpath(folder)).toLowerCase();
  return `\\\\.\\pipe\\conclave-${createHash('sha256').update(path).digest('hex')}`;
}
