import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import * as v from 'valibot';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { isRecord } from '#lib/is-record.ts';
import { printable } from '#lib/plain-json.ts';
import { appendLines, linesOf, newline } from './line-file.ts';
import { putFile } from './put-file.ts';

/** One file of the audit log: a JSON line for each state of an entry, of which the last one counts. */

/** Resolves once the entries are on disk. */
export function appendEntries(path: string, entries: readonly AuditEntry[]): Promise<void> {
  return appendLines(path, entries.map((entry) => `${printable(JSON.stringify(entry, tagBigInt))}\n`).join(''));
}

/** Yields `null` for a damaged line. */
export async function* readEntries(path: string): AsyncGenerator<AuditEntry | null> {
  for await (const line of linesOf(path)) {
    if (line !== '') yield parseEntry(line);
  }
}

/** Removes the lines that begin before this offset. */
export async function removeLinesBefore(path: string, offset: number): Promise<void> {
  const rest = await buffer(createReadStream(path, { start: offset - 1 }));
  // Never held for later, when it would undo the lines that were added since.
  await putFile(path, rest.subarray(rest.indexOf(newline) + 1));
}

function parseEntry(line: string): AuditEntry | null {
  try {
    const value: unknown = line.includes('"$bigint"') ? JSON.parse(line, reviveBigInt) : JSON.parse(line);
    return isEntry(value) ? value : null;
  } catch {
    return null;
  }
}

/** Counters beyond 2^53 are all that JSON lacks: the rest of an entry is plain data, and configurations are text. */
function tagBigInt(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? { $bigint: String(value) } : value;
}

function reviveBigInt(_key: string, value: unknown): unknown {
  return isRecord(value) && typeof value.$bigint === 'string' ? BigInt(value.$bigint) : value;
}

const tagged = v.object({ kind: v.string() });
const basis = v.object({ leader: v.nullable(v.string()), members: v.array(v.string()) });
const outline = v.object({
  id: v.string(),
  at: v.number(),
  actor: v.object({ user: v.nullable(v.string()) }),
  command: tagged,
  request: v.nullable(v.object({ subject: v.string(), body: v.string() })),
  before: basis,
  end: v.nullable(v.object({ at: v.number(), outcome: tagged, after: basis })),
});

/** The outline is enough: the line was written by this program, in this format version. */
function isEntry(value: unknown): value is AuditEntry {
  return v.is(outline, value);
}
