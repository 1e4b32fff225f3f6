import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { localMs } from '#domain/base/time.ts';
import { FindingLog } from '#domain/cluster/diagnosis/finding-log.ts';
import { maxIncidents } from '#domain/cluster/incidents/log.ts';
import { ActivityLog } from '#engine/modules/activity/activity-log.ts';
import { listKind, tracesKind } from '#engine/modules/expected/expected-kinds.ts';
import type { DocumentStore } from '#engine/storage/document-store.ts';
import { archivePart, restoredArchive, savedArchive } from './archive-part.ts';
import { unlessMissing } from './files.ts';
import { HistoryFiles } from './history-files.ts';
import { activityPart, alivePart } from './history-parts.ts';
import { findingsPart, incidentsPart, restoredIncidents, savedIncidents } from './incidents-part.ts';
import { replaceFile } from './replace-file.ts';
import { safeName } from './safe-name.ts';
import type { StateFolder } from './state-folder.ts';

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
  await mergeFindings(history, keys);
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
  const eventsOf = async (key: string) => {
    const { shelves } = restoredArchive((await history.read(key, archivePart))?.items ?? []);
    const recent = (await history.read(key, activityPart))?.items.toReversed() ?? [];
    return [...[...shelves.values()].flatMap((shelf) => shelf.select(() => true, Infinity)), ...recent];
  };
  const log = new ActivityLog();
  log.restore(distinct([...(await eventsOf(from)), ...(await eventsOf(to))]).sort((a, b) => a.at - b.at));
  history.write(to, activityPart, null, [...log.rows.values()].reverse());
  history.write(to, archivePart, null, savedArchive(log.archive));
}

async function mergeIncidents(history: HistoryFiles, { from, to }: Keys): Promise<void> {
  const [old, own] = [await history.read(from, incidentsPart), await history.read(to, incidentsPart)];
  if (old === null) return;
  const ended = distinct([...restoredIncidents(old.head), ...(own ? restoredIncidents(own.head) : [])])
    .sort((a, b) => a.begin.at - b.begin.at)
    .slice(-maxIncidents)
    .map((incident, index) => ({ ...incident, id: index + 1 }));
  history.write(
    to,
    incidentsPart,
    { blindSince: null, open: null, ...own?.head, ...savedIncidents(ended) },
    own?.items,
  );
}

async function mergeFindings(history: HistoryFiles, { from, to }: Keys): Promise<void> {
  const [old, own] = [await history.read(from, findingsPart), await history.read(to, findingsPart)];
  const log = new FindingLog();
  log.restore(old?.items.toReversed() ?? [], (await history.read(from, alivePart))?.head ?? localMs(0));
  if (old) history.write(to, findingsPart, null, distinct([...(own?.items ?? []), ...log.spells.toReversed()]));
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

/** The same row may have had several ids. */
function distinct<Row extends object>(rows: readonly Row[]): Row[] {
  return [...new Map(rows.map((row) => [JSON.stringify({ ...row, id: null }), row])).values()];
}
