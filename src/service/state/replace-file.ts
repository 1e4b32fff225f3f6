import { open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { createFolder, fileMode, syncFolder } from './files';
import { Serial } from './serial';

/** Ends the name of a file while it is being written. The next write reuses what a killed process left. */
export const unfinishedSuffix = '.tmp';

const writers = new Map<string, Serial>();

/**
 * Replaces a file, or creates it and its folder. After a crash it has either its old or its new content. Calls for one
 * path take effect in order. Large content can be given in parts, so that it is never in memory as a whole.
 */
export async function replaceFile(path: string, content: string | Uint8Array | Iterable<string>): Promise<void> {
  const file = resolve(path);
  const writer = writers.get(file) ?? new Serial();
  writers.set(file, writer);
  try {
    await writer.run(() => write(file, content));
  } finally {
    if (writer.isIdle && writers.get(file) === writer) writers.delete(file);
  }
}

async function write(file: string, content: string | Uint8Array | Iterable<string>): Promise<void> {
  const unfinished = `${file}${unfinishedSuffix}`;
  await createFolder(dirname(file));
  const handle = await open(unfinished, 'w', fileMode);
  try {
    try {
      await writeFile(handle, content);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await rename(unfinished, file);
  } catch (error) {
    await rm(unfinished, { force: true });
    throw error;
  }
  await syncFolder(dirname(file));
}
