import { gap, type Siblings } from './siblings.ts';
import { wordsByWorth, type NamePart } from './words.ts';

type Fits = (label: string) => boolean;

/** Bounds the work for a very long name of which hardly anything can go. */
const maxAttempts = 100;

/**
 * Leaves out words, and then characters, until a name fits, but none that tell it from a sibling. So no two names get
 * the same label, whatever room each has. If nothing fits, the result is too long rather than ambiguous.
 */
export function abbreviate(name: string, siblings: Siblings, fits: Fits): string {
  if (fits(name)) return name;
  let omitted: readonly NamePart[] = [];
  let attempts = 0;
  const without = (parts: readonly NamePart[]) => labelOf(name, [...omitted, ...parts]);

  // Asking the siblings is what costs, so all that must go is tried at once, and halved only if that fails.
  const omit = (parts: readonly NamePart[]): void => {
    if (attempts++ >= maxAttempts) return;
    const count = fewest(parts.length, (some) => fits(without(parts.slice(0, some))));
    if (count === 0) return;
    const label = without(parts.slice(0, count));
    if (label !== gap && !siblings.isAmbiguous(label, name)) omitted = [...omitted, ...parts.slice(0, count)];
    else if (parts.length > 1) {
      const half = Math.ceil(count / 2);
      omit(parts.slice(0, half));
      omit(parts.slice(half));
    }
  };

  omit(wordsByWorth(name, siblings));
  if (!fits(without([]))) omit(charactersByWorth(name, shownParts(name, omitted)));
  const label = without([]);
  return fits(label) ? label : (numbered(name, siblings, fits) ?? label);
}

/** The smallest number up to `max` that is enough, or else `max`. */
function fewest(max: number, isEnough: (count: number) => boolean): number {
  if (isEnough(0)) return 0;
  let [low, high] = [1, max];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isEnough(middle)) high = middle;
    else low = middle + 1;
  }
  return high;
}

/** What lies between the gaps. The first and the last may be empty. */
function shownParts(name: string, omitted: readonly NamePart[]): readonly NamePart[] {
  const shown: NamePart[] = [];
  let start = 0;
  for (const part of omitted.toSorted((a, b) => a.start - b.start)) {
    if (part.start > start || shown.length === 0) shown.push({ start, end: part.start });
    start = Math.max(start, part.end);
  }
  return [...shown, { start, end: name.length }];
}

function labelOf(name: string, omitted: readonly NamePart[]): string {
  return shownParts(name, omitted)
    .map(({ start, end }) => name.slice(start, end))
    .join(gap);
}

/** The longest parts shrink first, each from a side that already has a gap. */
function charactersByWorth(name: string, parts: readonly NamePart[]): readonly NamePart[] {
  return parts
    .flatMap(({ start, end }) =>
      Array.from(name.slice(start, end).matchAll(/.\p{M}*/gsu), ({ 0: { length }, index }) => ({
        start: start + index,
        end: start + index + length,
        depth: start > 0 && end === name.length ? end - start - index - 1 : index,
      })),
    )
    .toSorted((a, b) => b.depth - a.depth);
}

/** For names that no excerpt tells apart, such as 50 and 51 zeros: their start, and their rank among the siblings. */
function numbered(name: string, siblings: Siblings, fits: Fits): string | null {
  const rank = new Set(siblings.names.filter((other) => other < name)).size + 1;
  const characters = Array.from(name);
  const cutBy = (count: number) => `${characters.slice(0, characters.length - count).join('')}${gap}#${rank}`;
  const label = cutBy(fewest(characters.length, (count) => fits(cutBy(count))));
  return fits(label) && !siblings.isAmbiguous(label, name) ? label : null;
}
