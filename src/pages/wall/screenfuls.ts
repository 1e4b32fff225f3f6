/** The index of the first row of each screenful. A row that is higher than the room gets a screenful of its own. */
export function screenfulStarts(heights: readonly number[], room: number): readonly number[] {
  const starts = [0];
  let used = 0;
  for (const [index, height] of heights.entries()) {
    if (used > 0 && used + height > room) {
      starts.push(index);
      used = 0;
    }
    used += height;
  }
  return starts;
}
