import { maxDepth } from '#lib/max-depth.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isList, isObject, type Json } from './write.ts';

/** JSON with two-space indentation and exact big integers, which `JSON.stringify` cannot write. */
export function jsonText(json: Json, indent = ''): string {
  if (typeof json === 'bigint') return String(json);
  const inner = `${indent}  `;
  if (isList(json)) {
    if (json.length === 0) return '[]';
    return `[\n${json.map((item) => `${inner}${jsonText(item, inner)}`).join(',\n')}\n${indent}]`;
  }
  if (!isObject(json)) return JSON.stringify(json);
  const entries = Object.entries(json);
  if (entries.length === 0) return '{}';
  const lines = entries.map(([key, value]) => `${inner}${JSON.stringify(key)}: ${jsonText(value, inner)}`);
  return `{\n${lines.join(',\n')}\n${indent}}`;
}

/** Maximum size of a configuration: characters if pasted, bytes if a file. */
export const maxConfigTextLength = 1024 * 1024;
const textOrBracket = /"(?:[^"\\]|\\.)*"|[{}[\]]/g;
const textOrNumber = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;

/** Parses pasted or uploaded JSON. Integers beyond 2^53 become `bigint` and are never rounded. */
export function parseJsonText(text: string): Result<unknown, 'tooLong' | 'tooDeep' | 'notJson'> {
  if (text.length > maxConfigTextLength) return err('tooLong');
  // The parser and the code that uses its result recurse once per level.
  if (isTooDeep(text)) return err('tooDeep');
  try {
    const mark = integerMarkerFor(text);
    const marked = text.replace(textOrNumber, (part) =>
      /^-?\d{16,}$/.test(part) && !Number.isSafeInteger(Number(part)) ? `"${mark}${part}"` : part,
    );
    return ok(
      JSON.parse(marked, (_key, value: unknown) =>
        typeof value === 'string' && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value,
      ),
    );
  } catch {
    return err('notJson');
  }
}

function isTooDeep(text: string): boolean {
  let depth = 0;
  for (const [part] of text.matchAll(textOrBracket)) {
    if (part === '{' || part === '[') depth += 1;
    else if (part === '}' || part === ']') depth -= 1;
    if (depth > maxDepth) return true;
  }
  return false;
}

/**
 * A prefix that no string in the document starts with, so that no string is mistaken for an integer. Throws on invalid
 * JSON.
 */
function integerMarkerFor(text: string): string {
  const texts: string[] = [];
  JSON.parse(text, (_key, value: unknown) => {
    if (typeof value === 'string') texts.push(value);
    return value;
  });
  let mark = 'integer:';
  while (texts.some((one) => one.startsWith(mark))) mark += ':';
  return mark;
}
