import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { maxIncidents } from '../../domain/cluster/incidents/log';
import { listKind, tracesKind } from '../../engine/modules/expected/expected-kinds';
import type { DocumentStore } from '../../engine/storage/document-store';
import { unlessMissing } from './files';
import { HistoryFiles } from './history-files';
import { activityPart, incidentsPart } from './history-parts';
import { replaceFile } from './replace-file';
import { safeName } from './safe-name';
import type { StateFolder } from './state-folder';

interface Keys {
  readonly from: string;
  readonly to: string;
}

/** Gives a cluster what is stored under another key. Nothing is deleted, and repeating it duplicates nothing. */
export async function adoptState(
  { path, stores }: StateFolder,
  keys: Keys,
  warn: (text: string) => void,
): Promise<void> {
  await mergeAudit(join(path, 'audit'), keys);
  const history = new HistoryFiles(join(path, 'history'), warn);
  await mergeActivity(history, keys);
  await mergeIncidents(history, keys);
  await history.settled();
  await takeList(stores.documents, keys);
}

async function mergeAudit(folder: string, { from, to }: Keys): Promise<void> {
  const linesOf = async (file: string) =>
    ((await unlessMissing(readFile(join(folder, file), 'utf8'))) ?? '').split('\n');
  for (const file of await readdir(folder)) {
    if (!file.startsWith(`${safeName(from)}.`) || !file.endsWith('.jsonl')) continue;
    const target = safeName(to) + file.slice(safeName(from).length);
    const lines = new Set([...(await linesOf(file)), ...(await linesOf(target))].filter((line) => line !== ''));
    await replaceFile(join(folder, target), [...lines, ''].join('\n'));
  }
}

async function mergeActivity(history: HistoryFiles, { from, to }: Keys): Promise<void> {
  const [old, own] = [await history.read(from, activityPart), await history.read(to, activityPart)];
  if (old === null) return;
  const rows = distinct([...(own?.items ?? []), ...old.items]).sort((a, b) => b.at - a.at);
  history.write(to, activityPart, null, rows);
}

async function mergeIncidents(history: HistoryFiles, { from, to }: Keys): Promise<void> {
  const [old, own] = [await history.read(from, incidentsPart), await history.read(to, incidentsPart)];
  if (old === null) return;
  const ended = distinct([...old.head.ended, ...(own?.head.ended ?? [])])
    .sort((a, b) => a.begin.at - b.begin.at)
    .slice(-maxIncidents)
    .map((incident, index) => ({ ...incident, id: index + 1 }));
  history.write(to, incidentsPart, { blindSince: null, open: null, ...own?.head, ended }, own?.items);
}

/** A list that it replaces goes under the other key, so that adopting again brings it back. */
async function takeList(documents: DocumentStore, { from, to }: Keys): Promise<void> {
  if ((await documents.read(from, listKind)) === null) return;
  const isReplacing = (await documents.read(to, listKind)) !== null;
  for (const kind of [listKind, tracesKind]) {
    const [old, own] = [await documents.read(from, kind), await documents.read(to, kind)];
    await documents.write(to, kind, old);
    if (isReplacing) await documents.write(from, kind, own);
  }
}

/** Each run numbers its rows anew. */
function distinct<Row extends { readonly id: unknown }>(rows: readonly Row[]): Row[] {
  return [...new Map(rows.map((row) => [JSON.stringify({ ...row, id: null }), row])).values()];
}
