import { compareNames } from '#lib/compare-names.ts';

/** Sorted by key, with empty keys last. */
export function grouped<T, Key extends string | null>(
  items: readonly T[],
  keyOf: (item: T) => Key,
): readonly (readonly [Key, readonly T[]])[] {
  return [...Map.groupBy(items, keyOf)].toSorted(([a], [b]) => byName(a, b));
}

/** Servers, zones and clusters without a name come last. */
export function byName(a: string | null, b: string | null): number {
  const isNone = (name: string | null) => (name === null || name === '' ? 1 : 0);
  return isNone(a) - isNone(b) || compareNames(a ?? '', b ?? '');
}
