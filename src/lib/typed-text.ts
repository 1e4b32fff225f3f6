const escape = /(?<!\\)(\\+)u(?=[0-9a-f{])(?:([0-9a-f]{4})|\{((?:10|[0-9a-f])[0-9a-f]{4})\})?/g;

/** Undoes the escapes with which names are shown. Before a `u`, two backslashes stand for one. */
export function unescaped(typed: string): string {
  return typed.replace(escape, (found, slashes: string, short?: string, long?: string) => {
    if (slashes.length % 2 === 0) return found.slice(slashes.length / 2);
    const code = short ?? long;
    if (code === undefined) return found;
    return '\\'.repeat((slashes.length - 1) / 2) + String.fromCodePoint(parseInt(code, 16));
  });
}

const folded = (text: string) => text.toLowerCase().normalize('NFD').replaceAll('ς', 'σ');

/**
 * Tests whether a text contains every word of a filter, in any order and case, however its accents are encoded. A word
 * may be typed as it is stored or as it is shown.
 */
export function matcherOf(filter: string): (text: string) => boolean {
  if (filter === '') return () => true;
  const words = filter.split(/\s+/u).map((word) => [...new Set([word, unescaped(word)])].map(folded));
  return (text) => {
    const all = folded(text);
    return words.every((forms) => forms.some((form) => all.includes(form)));
  };
}
