import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';

export interface NearSubject {
  readonly stream: StreamModel;
  readonly pattern: string;
}

const maxNear = 3;
/** Bounds the work. Later tokens are not compared. */
const maxTokens = 16;

/** The streams' subjects that the fewest changes to a subject would match, nearest first. Unrelated ones are left out. */
export function nearestSubjects(subject: string, streams: readonly StreamModel[]): readonly NearSubject[] {
  const tokens = subject.split('.', maxTokens);
  return streams
    .flatMap((stream) =>
      (stream.config?.subjects ?? []).flatMap((pattern) => {
        const wanted = pattern.split('.', maxTokens);
        const isRelated = wanted.some((one) => tokens.some((token) => differenceOf(token, one) < 0.5));
        return isRelated ? [{ stream, pattern, distance: distanceOf(tokens, wanted) }] : [];
      }),
    )
    .sort((a, b) => a.distance - b.distance)
    .slice(0, maxNear);
}

/** The edit distance in tokens, in which a typo counts less than another word. */
function distanceOf(tokens: readonly string[], pattern: readonly string[]): number {
  let before = Array.from({ length: tokens.length + 1 }, (_, index) => index);
  for (const wanted of pattern) {
    const row = [(before[0] ?? 0) + 1];
    for (const [index, token] of tokens.entries()) {
      const isWild = wanted === '*' || wanted === '>' || token === '*' || token === '>';
      const replaced = (before[index] ?? 0) + (isWild ? 0 : differenceOf(token, wanted));
      const surplus = (row[index] ?? 0) + (wanted === '>' ? 0 : 1);
      row.push(Math.min(replaced, surplus, (before[index + 1] ?? 0) + 1));
    }
    before = row;
  }
  return before.at(-1) ?? 0;
}

/** From 0 to 1: the share of the longer token that lies between their common start and their common end. */
function differenceOf(one: string, other: string): number {
  const [a, b] = [one.toLowerCase(), other.toLowerCase()];
  const shorter = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < shorter && a[start] === b[start]) start += 1;
  while (start + end < shorter && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  return 1 - (start + end) / Math.max(a.length, b.length);
}
