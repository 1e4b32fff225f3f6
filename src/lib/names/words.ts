import type { Siblings } from './siblings.ts';

/** A stretch of a name, in UTF-16 units. */
export interface NamePart {
  readonly start: number;
  readonly end: number;
}

/** A run of Chinese, or a word up to a separator or to a hump of camel case. */
const word = /\p{sc=Han}+|[^\p{P}\p{Z}\p{sc=Han}]+?(?=[\p{P}\p{Z}\p{sc=Han}]|$|(?<=\p{Ll}{2})\p{Lu}\p{Ll}{2})/gu;
/** A longer word is taken for a key or a generated ID. */
const maxWordLength = 16;

let segmenter: Intl.Segmenter | undefined;

function wordsOf(name: string): readonly NamePart[] {
  return [...name.matchAll(word)].flatMap(({ 0: text, index }) => {
    let end = index;
    return divided(text).map(({ length }) => ({ start: end, end: (end += length) }));
  });
}

function divided(text: string): readonly string[] {
  if (/\p{sc=Han}/u.test(text) && 'Segmenter' in Intl) {
    segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
    return Array.from(segmenter.segment(text), ({ segment }) => segment);
  }
  return (text.length > maxWordLength ? text.match(/(?:.\p{M}*){1,4}/gsu) : null) ?? [text];
}

/**
 * The words of a name, each with the separators on both sides, those that say least first: what siblings share, then
 * what follows the last difference, then the differences themselves.
 */
export function wordsByWorth(name: string, siblings: Siblings): readonly NamePart[] {
  const words = wordsOf(name);
  const differences = siblings.differences(name);
  const differing = new Set(differences.map(({ at }) => words.find(({ end }) => end > at) ?? words.at(-1)));
  const last = Math.max(
    0,
    words.findLastIndex((one) => differing.has(one)),
  );
  const endingStart = name.length - sharedEnd(name, differences.at(-1)?.from.names ?? ['']);

  const parts = words.map((one, at) => ({
    start: words[at - 1]?.end ?? 0,
    end: words[at + 1]?.start ?? name.length,
    wordEnd: one.end,
    differs: at === last || differing.has(one),
    isEnding: one.start >= endingStart,
  }));
  const before = parts.slice(0, last).filter(({ differs }) => !differs);
  const after = parts.slice(last + 1).toReversed();
  const ending = after.filter(({ isEnding }) => isEnding);
  const own = after.filter(({ isEnding }) => !isEnding);
  const shared = ending.length > before.length ? [...ending, ...before] : [...before, ...ending];
  // `…1` could be `node-11`, but `…-1` cannot.
  const butSeparator = before.map(({ start, wordEnd }) => ({ start, end: wordEnd }));
  // The last word of its own is often a number or an ID, and is kept like a difference.
  const between = differences.length === 0 ? own.slice(1).toReversed() : own.slice(1);
  return [...shared, ...butSeparator, ...between, ...parts.filter(({ differs }) => differs), ...own.slice(0, 1)];
}

function sharedEnd(name: string, others: readonly string[]): number {
  let ending = name;
  for (const other of others) while (!other.endsWith(ending)) ending = ending.slice(1);
  return ending.length;
}
