/** How `conclave open` adds the file of a code when the disk does not take it: the service holds it instead. */
import { join, relative } from 'node:path';
import * as v from 'valibot';
import { parseJson } from './json-file.ts';
import { takesMessages } from './lock-socket.ts';
import { holderOf } from './lock.ts';
import { replaceFile } from './replace-file.ts';

const handedFile = v.object({
  name: v.pipe(v.string(), v.regex(/^access\/codes\/[\da-f]+\.json$/)),
  content: v.string(),
});

/** Resolves with whether a service has taken the file. */
export async function handOver(folder: string, path: string, content: string): Promise<boolean> {
  const holder = await holderOf(folder, JSON.stringify({ name: relative(folder, path), content })).catch(() => null);
  return takesMessages && holder !== null && holder.pid !== null;
}

export function takeOver(folder: string, message: string): void {
  const file = parseJson(message, handedFile);
  if (file !== null) replaceFile(join(folder, file.name), file.content).catch(() => undefined);
}
