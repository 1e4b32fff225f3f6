/**
 * Matches characters that are invisible, look like a plain space or change the text direction: control and format
 * characters, lone surrogates, private use, line and paragraph separators, unusual spaces and fillers.
 */
const hidden = /(?! )[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Z}\u115f\u1160\u3164\uffa0]/u;
const ignorable = /\p{DI}/u;
/** Here the variation selector shows: it gives the symbol its colours. */
const colouredSymbol = /(?!\p{EPres})\p{ExtPict}\ufe0f$/u;

/** What may become an escape or pass for one, with the backslashes before it. */
const candidate = /(?<!\\)(\\*)([^ -~]|(?<=\\)u(?=[0-9a-f{]))/gu;

/**
 * Makes a name from a cluster safe to display. Hidden characters become visible escapes, and so do those that spell a
 * letter in a second way, such as a separate accent, so that one name cannot pass for another.
 */
export function literal(text: string): string {
  if (text === text.normalize() && !ignorable.test(text)) return literalContent(text);
  return withEscapes(text, (character, at) => {
    const before = text.slice(Math.max(0, at - 8), at);
    if (ignorable.test(character)) return !colouredSymbol.test(before + character);
    return hidden.test(character) || (before + character).normalize() !== before.normalize() + character;
  });
}

/** For a body, which is read and not told from others: only hidden characters become escapes. */
export function literalContent(text: string): string {
  const isPlain = !hidden.test(text) && !text.includes('\\');
  return isPlain ? withHardSpaces(text) : withEscapes(text, (character) => hidden.test(character));
}

function withEscapes(text: string, needsEscape: (character: string, at: number) => boolean): string {
  const escaped = text.replace(candidate, (found, slashes: string, character: string, at: number) => {
    if (character === 'u') return slashes + found;
    return needsEscape(character, at + slashes.length) ? slashes + slashes + escape(character) : found;
  });
  return withHardSpaces(escaped);
}

const withHardSpaces = (text: string) => text.replace(/(?<=^| ) | $/g, hardSpace);

/** Browsers collapse runs of spaces and trim them at the ends. This one always shows. */
const hardSpace = '\u00a0';

function escape(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return code > 0xffff ? `\\u{${code.toString(16)}}` : `\\u${code.toString(16).padStart(4, '0')}`;
}

/** Truncates in the middle to `maxLength` characters, because names usually differ at their ends. */
export function shorten(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const characters = Array.from(text);
  if (characters.length <= maxLength) return text;
  const head = Math.ceil((maxLength - 1) / 2);
  return `${characters.slice(0, head).join('')}…${characters.slice(characters.length - (maxLength - 1 - head)).join('')}`;
}
