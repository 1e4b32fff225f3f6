import { compareNames } from '#lib/compare-names.ts';

/** Sorted by key, with empty keys last. */
export function grouped<T, Key extends string | null>(
  items: readonly T[],
  keyOf: (item: T) => Key,
): readonly (readonly [Key, readonly T[]])[] {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups].toSorted(([a], [b]) => byName(a, b));
}

/** Servers, zones and clusters without a name come last. */
export function byName(a: string | null, b: string | null): number {
  const isNone = (name: string | null) => (name === null || name === '' ? 1 : 0);
  return isNone(a) - isNone(b) || compareNames(a ?? '', b ?? '');
}
