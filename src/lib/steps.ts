/** Work that yields every few milliseconds, so that its caller can let other things run in between. */
export type Steps<Value> = Generator<void, Value>;

/** A few milliseconds of work, even with a collator. */
export const itemsPerStep = 64;

export function* mapInSteps<Item, Value>(items: readonly Item[], convert: (item: Item) => Value): Steps<Value[]> {
  const values: Value[] = [];
  for (const item of items) if (values.push(convert(item)) % itemsPerStep === 0) yield;
  return values;
}

/** Runs all steps without a pause. */
export function finish<Value>(steps: Steps<Value>): Value {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
