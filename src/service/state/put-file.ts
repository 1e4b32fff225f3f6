import { open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, resolve, sep } from 'node:path';
import { Serial } from '#lib/serial.ts';
import { createFolder, fileMode, syncFolder } from './files.ts';

/** Ends the name of a file while it is being written. The next write reuses what a killed process left. */
export const unfinishedSuffix = '.tmp';

/** A long text may come in pieces. `null`: the file is removed. */
export type FileContent = string | readonly string[] | Uint8Array | null;

const writers = new Map<string, Serial>();

/**
 * Replaces a file, or creates it and its folder. After a crash it has either its old or its new content. Calls for one
 * path take effect in order.
 */
export async function putFile(path: string, content: FileContent | Iterable<string>): Promise<void> {
  const file = resolve(path);
  const writer = writers.getOrInsertComputed(file, () => new Serial());
  try {
    await writer.run(() => (content === null ? rm(file, { force: true }) : write(file, content)));
  } finally {
    if (writer.isIdle && writers.get(file) === writer) writers.delete(file);
  }
}

/** Resolves when the replacements that have been requested in a folder are done. */
export async function replacementsDone(folder: string): Promise<void> {
  const inside = [...writers].filter(([file]) => file.startsWith(`${resolve(folder)}${sep}`));
  await Promise.all(inside.map(([, writer]) => writer.idle()));
}

async function write(file: string, content: Uint8Array | Iterable<string>): Promise<void> {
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
