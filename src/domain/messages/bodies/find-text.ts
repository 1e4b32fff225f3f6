/** Literal text to look for. */
export interface SearchText {
  readonly text: string;
  readonly matchCase: boolean;
}

/** A match with the text around it. An ellipsis marks where that is cut. */
export interface Excerpt {
  readonly before: string;
  readonly found: string;
  readonly after: string;
}

/** Short enough for the match to be visible on a phone. */
const lengthBefore = 12;
const lengthAfter = 120;

/**
 * Returns a function that finds the first match in a text. It also finds other spellings of the same characters:
 * composed or decomposed, and as the escapes that JSON encoders write.
 */
export function textFinder({ text, matchCase }: SearchText): (within: string) => Excerpt | null {
  const typed = [text, text.normalize('NFC'), text.normalize('NFD')];
  const sought = typed.map((one) => Array.from(one, (character) => spellings(character, matchCase)).join(''));
  return excerptFinder(new RegExp([...new Set(sought)].join('|'), matchCase ? 'u' : 'iu'));
}

export function excerptFinder(pattern: RegExp): (within: string) => Excerpt | null {
  return (within) => {
    const found = pattern.exec(within);
    return found && excerptOf(within, found.index, found.index + found[0].length);
  };
}

/** A pattern for one character. No encoder escapes a letter or digit of ASCII, and a plain pattern is much faster. */
function spellings(character: string, matchCase: boolean): string {
  // Unicode folds no other letter to İ.
  if (!matchCase && /[iIİ]/.test(character)) return character === 'İ' ? String.raw`(?:[iİ]|\\u0130)` : '[iİ]';
  if (/[a-zA-Z\d ]/.test(character)) return character;
  const cases = matchCase ? [character] : [character, character.toLowerCase(), character.toUpperCase()];
  const hex = (unit: string) => unit.charCodeAt(0).toString(16).padStart(4, '0');
  const escapes = cases
    .map((one) => one.split('').map(hex))
    .flatMap((units) => [units, units.map((unit) => unit.toUpperCase())])
    .map((units) => `\\u${units.join('\\u')}`);
  const short = character === '/' ? '\\/' : JSON.stringify(character).slice(1, -1);
  return `(?:${[...new Set([...escapes, short, character])].map((one) => RegExp.escape(one)).join('|')})`;
}

function excerptOf(text: string, start: number, end: number): Excerpt {
  const [from, to] = [Math.max(start - lengthBefore, 0), end + lengthAfter];
  // Copied by character: a slice would keep the entire body in memory. A cut may leave half of a surrogate pair.
  const part = (a: number, b: number) =>
    Array.from(text.slice(a, b))
      .filter((character) => !/\p{Cs}/u.test(character))
      .join('');
  return {
    before: `${from > 0 ? '…' : ''}${part(from, start)}`,
    found: part(start, end),
    after: `${part(end, to)}${to < text.length ? '…' : ''}`,
  };
}
