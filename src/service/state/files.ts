import { mkdir, open } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';

/** Only the user who runs the service may read its state. */
export const folderMode = 0o700;
export const fileMode = 0o600;
export const folderClosed = 'the state folder is closed';

/** The system's name for an error, such as `ENOENT`. Empty if it has none. */
export function errorCode(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** Whether the disk is full, read-only or broken, as opposed to a folder that is set up wrongly. */
export function isDiskFault(error: unknown): boolean {
  return ['ENOSPC', 'EDQUOT', 'EROFS', 'EIO'].includes(errorCode(error));
}

/** Why a file operation failed, for a message. */
export function causeOf(error: unknown): string {
  return errorCode(error) || (error instanceof Error ? error.message : String(error));
}

/** Resolves with `null` if the file or folder does not exist. */
export async function unlessMissing<T>(reading: Promise<T>): Promise<T | null> {
  try {
    return await reading;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return null;
    throw error;
  }
}

/** Creates a folder and its missing parents, so that they survive a power cut. */
export async function createFolder(path: string): Promise<void> {
  const folder = resolve(path);
  const first = await mkdir(folder, { recursive: true, mode: folderMode });
  if (first === undefined) return;
  for (let created = folder; created.length >= first.length; created = dirname(created)) {
    await syncFolder(dirname(created));
  }
}

/** Makes a folder's list of names durable, which syncing a file does not. */
export async function syncFolder(path: string): Promise<void> {
  // Windows cannot sync a folder; NTFS keeps a journal of names instead.
  if (process.platform === 'win32') return;
  const folder = await open(path, 'r');
  try {
    await folder.sync();
  } catch (error) {
    // Some network file systems cannot either.
    if (errorCode(error) !== 'EINVAL' && errorCode(error) !== 'ENOTSUP') throw error;
  } finally {
    await folder.close();
  }
}
