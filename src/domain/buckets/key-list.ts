import type { KeyRow } from './buckets.ts';

const byName = (a: KeyRow, b: KeyRow) => (a.key < b.key ? -1 : Number(a.key > b.key));

/**
 * Merges changes into a list sorted by key; the last change to a key wins. Takes one pass, so that one change among
 * 200,000 keys does not re-sort them. Unchanged rows keep their identity.
 */
export function mergeKeys(rows: readonly KeyRow[], changed: readonly KeyRow[]): readonly KeyRow[] {
  if (changed.length === 0) return rows;
  const news = [...new Map(changed.map((row) => [row.key, row])).values()].sort(byName);
  const merged: KeyRow[] = [];
  let at = 0;
  for (const row of rows) {
    for (let next = news[at]; next !== undefined && next.key < row.key; next = news[at]) {
      merged.push(next);
      at += 1;
    }
    const same = news[at];
    if (same?.key === row.key) {
      merged.push(same);
      at += 1;
    } else merged.push(row);
  }
  return [...merged, ...news.slice(at)];
}
