import { matcherOf } from '#lib/typed-text.ts';
import type { PaletteAction, PaletteEntry } from './palette-entries.ts';

export interface PaletteIndex {
  readonly entries: readonly PaletteEntry[];
  readonly actions: readonly PaletteAction[];
  /** Matches that have no entry. */
  readonly unlisted?: number;
  /** The query as a subject. It comes last, but always has room. */
  readonly subject?: PaletteEntry | null;
  /** What can be done with that subject. They follow it, and have room too. */
  readonly tools?: readonly PaletteEntry[];
  /** Searches of the messages for the query, if it names nothing. */
  readonly searches?: readonly PaletteEntry[];
  /** Sections of the manual. They end the list, unless a name begins with the query. */
  readonly manual?: readonly PaletteEntry[];
}

/** Fewer letters than these are more likely the start of a name than of an action. Chinese needs only two. */
const namesAction = /^(?:.{3}|\p{Script=Han})/u;

/**
 * The best `maxResults` matches. Entries come before actions, so Enter on a name always opens its page. `here`: the
 * address of the current page, whose actions come first.
 */
export function searchPalette(
  { entries, actions, unlisted = 0, subject, tools = [], searches = [], manual = [] }: PaletteIndex,
  query: string,
  here: string,
  maxResults: number,
): { readonly shown: readonly PaletteEntry[]; readonly more: number } {
  const words = wordsOf(query);
  const named = ranked(entries, words);
  const offered = actions
    .flatMap((action) => {
      const rest = wordsBeside(`${action.label} ${action.words ?? ''}`, words);
      return rest === null ? [] : ranked(action.targets, rest).map((match) => ({ ...match, action }));
    })
    .map((match) => ({ ...match, distance: isAt(here, match.entry.href) ? -match.entry.href.length : 0 }))
    .toSorted((a, b) => a.rank - b.rank || a.distance - b.distance);
  const last = [
    ...(subject ? [subject] : []),
    ...tools,
    ...(named.length + offered.length + unlisted === 0 ? searches : []),
    ...(named.some(({ rank }) => rank < 2) ? [] : manual),
  ];
  const room = maxResults - last.length;
  const shown = [
    ...named.slice(0, room).map(({ entry }) => entry),
    ...offered.slice(0, Math.max(room - named.length, 0)).map(({ entry, index, action }) => ({
      id: `${action.label} ${entry.id}`,
      text: `${action.label} ${entry.text}`,
      detail: entry.detail,
      href: action.href(index),
    })),
  ];
  return {
    shown: [...shown, ...last],
    more: unlisted + named.length + offered.length - shown.length,
  };
}

export function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().split(/\s+/u).filter(Boolean);
}

/** The entries that contain all the words: the very name first, then names that start with them. */
function ranked(entries: readonly PaletteEntry[], words: readonly string[]) {
  const wanted = words.join(' ');
  const matches = matcherOf(wanted);
  return entries
    .flatMap((entry, index) => {
      const text = entry.text.toLowerCase();
      if (!matches(`${text} ${entry.within ?? ''}`)) return [];
      return [{ entry, index, rank: text === wanted ? 0 : text.startsWith(wanted) ? 1 : 2 }];
    })
    .toSorted((a, b) => a.rank - b.rank);
}

/** The words that are left to name a target; `null` if none of them names the action. */
function wordsBeside(label: string, words: readonly string[]): readonly string[] | null {
  const own = wordsOf(label);
  const isOwn = (word: string) =>
    own.some((part) => (/\p{Script=Han}/u.test(word) ? part.includes(word) : part.startsWith(word)));
  return words.some((word) => namesAction.test(word) && isOwn(word)) ? words.filter((word) => !isOwn(word)) : null;
}

/** Whether an address is that of a page or of one below it. */
function isAt(here: string, page: string): boolean {
  const pathOf = (href: string) => `${href.split('?')[0] ?? ''}/`;
  return pathOf(here).startsWith(pathOf(page));
}
