import { isRecord } from '../../../lib/is-record';

/**
 * Names by which the sources of several versions of a list are told apart: the stream and where it is, and the filter as well
 * where a stream is there more than once.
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
