import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { compareNames } from '#lib/compare-names.ts';
import { firstInSteps, mapInSteps, type Steps } from '#lib/steps.ts';
import { matcherOf } from '#lib/typed-text.ts';
import { wordsOf } from './palette-search.ts';

/** Up to this many consumers, the palette has an entry for each. */
export const maxPaletteConsumers = 200;
/** Of more, it has entries for this many, which is more than it shows. */
const maxCandidates = 24;

type Searched = Pick<ConsumerRow, 'name' | 'streamName' | 'accountName'>;

export interface ConsumerCandidates<Row> {
  readonly rows: readonly Row[];
  /** Other consumers that match as well. */
  readonly more: number;
}

/** The consumers that have the most words of a query, whose other words may name an action. The very name is first. */
export function* candidatesFor<Row extends Searched>(
  rows: readonly Row[],
  query: string,
): Steps<ConsumerCandidates<Row>> {
  if (rows.length <= maxPaletteConsumers) return { rows, more: 0 };
  const words = wordsOf(query);
  const matchers = words.map(matcherOf);
  let matching = 0;
  const scored = yield* mapInSteps(rows, (row) => {
    const name = row.name.toLowerCase();
    const text = `${name} ${row.accountName} / ${row.streamName}`;
    const found = matchers.filter((matches) => matches(text)).length;
    if (found === words.length) matching += 1;
    return {
      row,
      score: 3 * found + Number(words.includes(name)) + Number(words.some((word) => name.startsWith(word))),
    };
  });
  const best = yield* firstInSteps(
    scored,
    maxCandidates,
    (a, b) => b.score - a.score || compareNames(a.row.name, b.row.name),
  );
  return { rows: best.map(({ row }) => row), more: Math.max(0, matching - best.length) };
}
