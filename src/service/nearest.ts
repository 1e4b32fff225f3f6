import { distance } from 'fastest-levenshtein';

/** The name that a misspelt or shortened one probably stands for, whatever its case. `undefined`: none is similar. */
export function nearest(written: string, names: readonly string[]): string | undefined {
  const word = written.toLowerCase();
  const ranked = names
    .map((name) => ({ name, edits: distance(word, name.toLowerCase()) }))
    .toSorted((one, other) => one.edits - other.edits);
  const completed = ranked.find(({ name }) => word.length >= 3 && name.toLowerCase().startsWith(word));
  return (completed ?? ranked.find(({ edits }) => edits <= Math.ceil(word.length / 3)))?.name;
}
