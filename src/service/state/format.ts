import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import type { StartFailure } from '#service/failure.ts';
import { fromNewerVersion, notAStateFolder } from './failures.ts';
import { unlessMissing } from './files.ts';
import { parseJson } from './json-file.ts';
import { lockName } from './lock.ts';
import { unfinishedSuffix } from './put-file.ts';
import { replaceFile } from './replace-file.ts';

/** Increment when earlier versions could no longer read, or would damage, anything in the folder. */
const formatVersion = 1;

/** This file makes a folder a state folder. */
const markerName = 'conclave-state.json';
const marker = v.object({ version: v.number() });

/** What systems put into an otherwise empty folder. */
const systemNames = ['lost+found', '.DS_Store'];

/** Why this version must leave the folder alone; `null` if it may use it. Changes nothing. */
export async function checkFormat(folder: string): Promise<StartFailure | null> {
  // In this order, because a service that is starting right now writes the marker before any data.
  const names = await readdir(folder);
  const text = await unlessMissing(readFile(join(folder, markerName), 'utf8'));
  if (text === null) return names.every(mayPrecedeMarker) ? null : notAStateFolder(folder);
  const version = parseJson(text, marker)?.version ?? formatVersion;
  return version > formatVersion ? fromNewerVersion(folder) : null;
}

/** Whether a service has used this folder before. */
export async function hasFormat(folder: string): Promise<boolean> {
  return (await readdir(folder)).includes(markerName);
}

/** Writes the marker if it is missing or damaged. */
export async function ensureFormat(folder: string, warn: (text: string) => void): Promise<void> {
  const path = join(folder, markerName);
  const text = await unlessMissing(readFile(path, 'utf8'));
  if (text !== null && parseJson(text, marker) !== null) return;
  // Not set aside: without the marker, even for a moment, the folder could be taken for someone else's.
  if (text !== null) warn(`${path} is damaged and will be written again.`);
  await writeFormat(folder);
}

export function writeFormat(folder: string): Promise<void> {
  return replaceFile(join(folder, markerName), `${JSON.stringify({ version: formatVersion })}\n`);
}

function mayPrecedeMarker(name: string): boolean {
  return systemNames.includes(name) || name.startsWith(lockName) || name === `${markerName}${unfinishedSuffix}`;
}
