/**
 * Matches characters that are invisible, look like a plain space or change the text direction: control and format
 * characters, lone surrogates, private use, line and paragraph separators, unusual spaces and fillers. Also matches a
 * backslash that would look like an escape.
 */
const hidden =
  /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000\u115f\u1160\u3164\uffa0]|\\(?=u[0-9a-f{])/gu;

/**
 * Makes text from a cluster safe to display: hidden characters become visible escapes, so that one name cannot pass for
 * another.
 */
export function literal(text: string): string {
  return text.replace(hidden, escape).replace(/(?<=^| ) | $/g, hardSpace);
}

/** Browsers collapse runs of spaces and trim them at the ends. This one always shows. */
const hardSpace = '\u00a0';

function escape(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  if (character === '\\') return '\\\\';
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
