import { isRecord } from '#lib/is-record.ts';

/**
 * Keys that identify sources across versions of a list: the stream and its location, plus the filter if a stream
 * appears more than once.
 */
export function sourceIdentities(lists: readonly (readonly unknown[])[]): readonly (readonly string[])[] {
  const short = lists.map((list) => list.map((item) => nameOf(item, ['name', 'external'])));
  const isUnique = short.every((names) => new Set(names).size === names.length);
  return isUnique
    ? short
    : lists.map((list) => list.map((item) => nameOf(item, ['name', 'external', 'filterSubject'])));
}

function nameOf(item: unknown, fields: readonly string[]): string {
  return JSON.stringify(fields.map((field) => (isRecord(item) ? item[field] : null)));
}
