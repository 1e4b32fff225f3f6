// @ts-check
import { describe } from 'vitest';
import { hasLine, wantedLines } from './tested-lines.mjs';

/** @typedef {import('./lines.mjs').Line} Line */

/**
 * Older lines that only `npm run check:matrix` runs a test on: another line, or another test, takes the same paths.
 * @param {...Line} older
 * @returns {Line[]}
 */
export function inMatrix(...older) {
  return process.env['CONCLAVE_MATRIX'] === '1' ? older : [];
}

/**
 * `describe.each` over the release lines that a test runs on: the newest and, in a full run, the given older ones. A
 * line that is unavailable on this machine is reported as skipped.
 * @param {...Line} older
 * @returns {(title: string, body: (line: Line) => void) => void}
 */
export function describeLines(...older) {
  return (title, body) => {
    for (const line of wantedLines(...older))
      describe.skipIf(!hasLine(line))(title.replace('%s', line), () => body(line));
  };
}
