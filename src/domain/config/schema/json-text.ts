import { maxDepth } from '#lib/max-depth.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Json } from './write.ts';

/** JSON with two-space indentation and exact big integers. */
export function jsonText(json: Json): string {
  const exact = (_key: string, value: unknown) => (typeof value === 'bigint' ? JSON.rawJSON(String(value)) : value);
  return JSON.stringify(json, exact, 2);
}

/** Maximum size of a configuration: characters if pasted, bytes if a file. */
export const maxConfigTextLength = 1024 * 1024;
const textOrBracket = /"(?:[^"\\]|\\.)*"|[{}[\]]/g;

/** Parses pasted or uploaded JSON. Integers beyond 2^53 become `bigint` and are never rounded. */
export function parseJsonText(text: string): Result<unknown, 'tooLong' | 'tooDeep' | 'notJson'> {
  if (text.length > maxConfigTextLength) return err('tooLong');
  // The parser and the code that uses its result recurse once per level.
  if (isTooDeep(text)) return err('tooDeep');
  try {
    return ok(JSON.parse(text, (_key, value: unknown, { source }) => (isRounded(source) ? BigInt(source) : value)));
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

/** Whether a token of JSON is an integer that a `number` cannot hold. */
export function isRounded(source: string | undefined): source is string {
  return source !== undefined && /^-?\d{16,}$/.test(source) && !Number.isSafeInteger(Number(source));
}
