/** Returns a function that gives one group of a collection. Each collection is grouped once, so it must not change. */
export function groupedOnce<Source extends object, Item, Key>(
  itemsOf: (source: Source) => Iterable<Item>,
  keyOf: (item: Item) => Key,
): (source: Source, key: Key) => readonly Item[] {
  const none: readonly Item[] = [];
  const grouped = new WeakMap<Source, ReadonlyMap<Key, readonly Item[]>>();
  const group = (source: Source) => {
    const groups = Map.groupBy(itemsOf(source), keyOf);
    grouped.set(source, groups);
    return groups;
  };
  return (source, key) => (grouped.get(source) ?? group(source)).get(key) ?? none;
}
