/** Work that yields every few milliseconds, so that its caller can let other things run in between. */
export type Steps<Value> = Generator<void, Value>;

/** A few milliseconds of work, even with a collator. */
export const itemsPerStep = 64;

export function* mapInSteps<Item, Value>(items: readonly Item[], convert: (item: Item) => Value): Steps<Value[]> {
  const values: Value[] = [];
  for (const item of items) if (values.push(convert(item)) % itemsPerStep === 0) yield;
  return values;
}

/** The first few in an order, without sorting them all. */
export function* firstInSteps<Item>(
  items: readonly Item[],
  count: number,
  order: (a: Item, b: Item) => number,
): Steps<readonly Item[]> {
  const first: Item[] = [];
  yield* mapInSteps(items, (item) => {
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
