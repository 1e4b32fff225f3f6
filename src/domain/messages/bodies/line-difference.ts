/** One row of two texts side by side. `null`: that side has no line here. */
export interface DifferenceRow {
  readonly before: string | null;
  readonly after: string | null;
  readonly isSame: boolean;
}

/** Aligning takes a table of one side's lines by the other's. Beyond this size, all lines between the common ends differ. */
const maxCells = 1_000_000;

/** Aligns two texts on their longest common sequence of lines. Lines are the same if `essence` makes them so. */
export function lineDifference(
  before: readonly string[],
  after: readonly string[],
  essence: (line: string) => string = (line) => line,
): readonly DifferenceRow[] {
  const rows: DifferenceRow[] = [];
  let [left, right] = [0, 0];
  const end: readonly [number, number] = [before.length, after.length];
  for (const [i, j] of [...commonLines(before.map(essence), after.map(essence)), end]) {
    while (left < i || right < j) {
      const [removed, added] = [left < i ? before[left++] : null, right < j ? after[right++] : null];
      rows.push({ before: removed ?? null, after: added ?? null, isSame: false });
    }
    if (i < before.length) rows.push({ before: before[left++] ?? '', after: after[right++] ?? '', isSame: true });
  }
  return rows;
}

/** The positions of each common line on both sides. */
function commonLines(a: readonly string[], b: readonly string[]): readonly (readonly [number, number])[] {
  const { start, end } = commonEnds(a, b);
  const [height, width] = [a.length - start - end, b.length - start - end];
  const pairs = Array.from({ length: start }, (_, at): readonly [number, number] => [at, at]);
  if (height * width <= maxCells) {
    const lengths = new Uint16Array((height + 1) * (width + 1));
    const from = (i: number, j: number) => lengths[i * (width + 1) + j] ?? 0;
    const isSame = (i: number, j: number) => a[start + i] === b[start + j];
    for (let i = height - 1; i >= 0; i -= 1)
      for (let j = width - 1; j >= 0; j -= 1)
        lengths[i * (width + 1) + j] = isSame(i, j) ? from(i + 1, j + 1) + 1 : Math.max(from(i + 1, j), from(i, j + 1));
    for (let [i, j] = [0, 0]; i < height && j < width;) {
      if (isSame(i, j)) pairs.push([start + i++, start + j++]);
      else if (from(i + 1, j) >= from(i, j + 1)) i += 1;
      else j += 1;
    }
  }
  for (let rest = end; rest > 0; rest -= 1) pairs.push([a.length - rest, b.length - rest]);
  return pairs;
}

/** How many items two lists have in common at their start, and then at their end. */
export function commonEnds(a: readonly string[], b: readonly string[]) {
  const most = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < most && a[start] === b[start]) start += 1;
  while (start + end < most && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  return { start, end };
}
