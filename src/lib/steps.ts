/** Work that yields every few milliseconds, so that its caller can let other things run in between. */
export type Steps<Value> = Generator<void, Value>;

/** A few milliseconds of work, even with a collator. */
export const itemsPerStep = 64;

export function* eachInSteps<Item>(items: readonly Item[], visit: (item: Item) => unknown): Steps<void> {
  for (let start = 0; start < items.length; start += itemsPerStep) {
    if (start > 0) yield;
    for (const item of items.slice(start, start + itemsPerStep)) visit(item);
  }
}

export function* mapInSteps<Item, Value>(items: readonly Item[], convert: (item: Item) => Value): Steps<Value[]> {
  const values: Value[] = [];
  yield* eachInSteps(items, (item) => values.push(convert(item)));
  return values;
}

/** The first few in an order, without sorting them all. */
export function* firstInSteps<Item>(
  items: readonly Item[],
  count: number,
  order: (a: Item, b: Item) => number,
): Steps<readonly Item[]> {
  const first: Item[] = [];
  yield* eachInSteps(items, (item) => {
    const place = first.findLastIndex((other) => order(other, item) <= 0) + 1;
    if (place === count) return;
    first.splice(place, 0, item);
    first.length = Math.min(first.length, count);
  });
  return first;
}

/** Runs all steps without a pause. */
export function finish<Value>(steps: Steps<Value>): Value {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
