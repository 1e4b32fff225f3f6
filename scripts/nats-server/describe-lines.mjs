// @ts-check
import { describe } from 'vitest';
import { testedLines } from './tested-lines.mjs';

/** @typedef {import('./lines.mjs').Line} Line */

/**
 * `describe.each` over the release lines that a test runs on: the newest and, in `npm run verify`, the given older ones.
 * @param {...Line} older
 * @returns {(title: string, body: (line: Line) => void) => void}
 */
export function describeLines(...older) {
  return (title, body) => {
    for (const line of testedLines(...older)) describe(title.replace('%s', line), () => body(line));
  };
}
