/** Maximum concurrent requests, however small: every server responds to all of them. */
const batchLimit = 64;

/** Keeps the order. An item larger than a whole batch gets a batch of its own. */
export function batches<T>(all: readonly T[], capacity: number, sizeOf: (one: T) => number): readonly (readonly T[])[] {
  const made: T[][] = [];
  let room = 0;
  for (const one of all) {
    const size = sizeOf(one);
    const last = made.at(-1);
    if (last === undefined || size > room || last.length === batchLimit) {
      made.push([one]);
      room = capacity - size;
    } else {
      last.push(one);
      room -= size;
    }
  }
  return made;
}
