import { maxDepth } from '#lib/max-depth.ts';
import { Mismatch } from './decode.ts';
import { exactInteger } from './json.ts';

/**
 * Part of a reply exactly as received: integers beyond 2^53 as `bigint`, and no truncation. For configurations, which
 * are sent back in full.
 */
export function exact(value: unknown): unknown {
  return copy(value, 0);
}

function copy(value: unknown, depth: number): unknown {
  if (depth > maxDepth) throw new Mismatch('nested too deeply');
  if (Array.isArray(value)) return value.map((item) => copy(item, depth + 1));
  if (typeof value !== 'object' || value === null) return exactInteger(value);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copy(item, depth + 1)]));
}
