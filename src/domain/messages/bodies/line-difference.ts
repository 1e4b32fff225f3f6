import { diffArrays } from 'diff';

/** One row of two texts side by side. `null`: that side has no line here. */
export interface DifferenceRow {
  readonly before: string | null;
  readonly after: string | null;
  readonly isSame: boolean;
}

/** Aligning takes time by the square of the changes. With more of them, lines are compared by their position. */
const maxEditLength = 2000;

/** Aligns two texts on their longest common sequence of lines. Lines are the same if `essence` makes them so. */
export function lineDifference(
  before: readonly string[],
  after: readonly string[],
  essence: (line: string) => string = (line) => line,
): readonly DifferenceRow[] {
  const rows: DifferenceRow[] = [];
  let [left, right] = [0, 0];
  const pairUpTo = (i: number, j: number) => {
    while (left < i || right < j) {
      const [one = null, other = null] = [left < i ? before[left++] : null, right < j ? after[right++] : null];
      rows.push({
        before: one,
        after: other,
        isSame: one !== null && other !== null && essence(one) === essence(other),
      });
    }
  };
  let [i, j] = [0, 0];
  for (const { added, removed, count } of diffArrays(before.map(essence), after.map(essence), { maxEditLength }) ??
    []) {
    if (!added && !removed) {
      pairUpTo(i, j);
      pairUpTo(i + count, j + count);
    }
    if (!added) i += count;
    if (!removed) j += count;
  }
  pairUpTo(before.length, after.length);
  return rows;
}
