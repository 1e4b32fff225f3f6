import { createReadStream } from 'node:fs';
import { open, writeFile, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { createFolder, fileMode, syncFolder } from './files.ts';

export const newline = 0x0a;

/** Adds whole lines to a file, as one text or in pieces. Resolves once they are on disk. */
export async function appendLines(path: string, lines: Iterable<string>): Promise<void> {
  await createFolder(dirname(path));
  const file = await open(path, 'a+', fileMode);
  try {
    const { size } = await file.stat();
    if (size === 0) await syncFolder(dirname(path));
    // A crash may have left half a line.
    const isCut = size > 0 && (await byteAt(file, size - 1)) !== newline;
    try {
      if (isCut) await file.appendFile('\n');
      await writeFile(file, lines);
      await file.datasync();
    } catch (error) {
      // A full disk takes part of a line, at which tools like jq would stop.
      await file.truncate(size).catch(() => undefined);
      throw error;
    }
  } finally {
    await file.close();
  }
}

export function linesOf(path: string): AsyncIterable<string> {
  return createInterface({ input: createReadStream(path), crlfDelay: Infinity });
}

async function byteAt(file: FileHandle, position: number): Promise<number | undefined> {
  return (await file.read(new Uint8Array(1), 0, 1, position)).buffer[0];
}
