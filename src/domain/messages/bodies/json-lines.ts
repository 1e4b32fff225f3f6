import { LineWriter, TooLarge, type BodyLine } from './lines.ts';

/** In characters. Longer JSON is shown as plain text. */
const maxJsonLength = 4_000_000;

const token =
  /[ \t\n\r]*(?:([{}[\],:])|"([^"\\]*(?:\\.[^"\\]*)*)"|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)|(true|false|null))/y;

/**
 * Splits JSON into lines, preserving every digit and duplicate keys. `JSON.parse` would lose both, so it is used only
 * to validate. Returns `null` if the text is invalid or too large to render.
 */
export function jsonLines(text: string): readonly BodyLine[] | null {
  if (text.length > maxJsonLength || !isJson(text)) return null;
  const writer = new LineWriter();
  const inObject: boolean[] = [];
  let name: string | null = null;
  let wantsName = false;
  token.lastIndex = 0;
  try {
    for (let match = token.exec(text); match !== null; match = token.exec(text)) {
      const [, mark, string, number, word] = match;
      if (string !== undefined && wantsName) {
        name = unescape(string);
        wantsName = false;
        continue;
      }
      if (mark === '{' || mark === '[') {
        writer.open(name, mark);
        inObject.push(mark === '{');
        wantsName = mark === '{';
      } else if (mark === '}' || mark === ']') {
        inObject.pop();
        writer.close();
        wantsName = false;
      } else if (mark === ',') {
        wantsName = inObject.at(-1) ?? false;
      } else if (string !== undefined) writer.value(name, 'text', unescape(string));
      else if (number !== undefined) writer.value(name, 'number', number);
      else if (word !== undefined) writer.value(name, 'word', word);
      if (mark !== ':') name = null;
    }
  } catch (error) {
    if (error instanceof TooLarge) return null;
    throw error;
  }
  return writer.lines();
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function unescape(string: string): string {
  const parsed: unknown = string.includes('\\') ? JSON.parse(`"${string}"`) : string;
  return String(parsed);
}
