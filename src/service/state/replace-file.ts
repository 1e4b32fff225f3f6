/** The files of a state folder as the service sees them: with the changes that its disk has not taken yet. */
import { readdir, readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { unlessMissing } from './files.ts';
import { putFile, type FileContent } from './put-file.ts';
import { diskOf } from './state-disk.ts';

/** Rejects unless the change is on disk. In an open state folder it applies even so, and is written later. */
export function replaceFile(path: string, content: FileContent): Promise<void> {
  return diskOf(path)?.change(resolve(path), content) ?? putFile(path, content);
}

/** The same, for callers that go on whether the change is on disk or held for it. */
export async function replaceOrHold(path: string, content: FileContent): Promise<void> {
  try {
    await replaceFile(path, content);
  } catch (error) {
    if (diskOf(path) === undefined) throw error;
  }
}

/** `null`: there is no such file. */
export async function readStateFile(path: string): Promise<{ readonly text: string; readonly at: number } | null> {
  const held = diskOf(path)?.held.get(resolve(path));
  if (held) return held.content === null ? null : { text: textOf(held.content), at: held.at };
  const found = await unlessMissing(Promise.all([readFile(path, 'utf8'), stat(path)]));
  return found && { text: found[0], at: found[1].mtimeMs };
}

/** The paths in a folder at which {@link readStateFile} may find a file. */
export async function stateFilesIn(folder: string): Promise<ReadonlySet<string>> {
  const names = await readdir(folder).catch(() => []);
  const held = [...(diskOf(folder)?.held.keys() ?? [])].filter((path) => resolve(path, '..') === resolve(folder));
  return new Set([...names.map((name) => resolve(folder, name)), ...held]);
}

function textOf(content: NonNullable<FileContent>): string {
  return content instanceof Uint8Array ? Buffer.from(content).toString() : [content].flat().join('');
}
