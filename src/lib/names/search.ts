/** Undoes what showing a name does to it: its escapes, such as `\u200b`, and its hard spaces. */
export function unescaped(shown: string): string {
  return shown
    .replaceAll('\u00a0', ' ')
    .replace(
      /\\\\(?=u[\da-f{])|\\u([\da-f]{4})|\\u\{((?:10|[\da-f])[\da-f]{4})\}/gu,
      (_, short?: string, long?: string) => {
        const code = short ?? long;
        return code === undefined ? '\\' : String.fromCodePoint(Number.parseInt(code, 16));
      },
    );
}

/** In lower case, with composed accents: macOS and keyboards disagree on those. */
export const searchable = (text: string): string => text.toLowerCase().normalize();

/** Returns a test of whether a {@link searchable} text has every word of a filter, as it is or as it is shown. */
export function filterTest(filter: string): ((text: string) => boolean) | null {
  const words = searchable(filter).split(/\s+/u).filter(Boolean);
  const spellings = words.map((word) => [...new Set([word, unescaped(word)])]);
  return words.length === 0 ? null : (text) => spellings.every((ways) => ways.some((way) => text.includes(way)));
}
