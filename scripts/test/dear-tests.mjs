// @ts-check
/** The unit tests that a plain `npm test` leaves to the full run. */
import { readFileSync } from 'node:fs';
import { listFiles } from '../setup/checkout.mjs';
import { root } from '../setup/run.mjs';

/** These helpers of `src/testing` run the engine or the rules on a simulated cluster, or try random cases. */
const dearHelpers = [
  'console',
  'engine/',
  'scripted-server/',
  'rule-table',
  'tenant-worlds',
  'restore-session',
  'announcing-service',
  'property',
];

/** @param {string} file */
function usesDearHelper(file) {
  const text = readFileSync(`${root}/${file}`, 'utf8');
  return dearHelpers.some((helper) => text.includes(`/testing/${helper}`));
}

/** The tests in `scripts` are about the repository's own tools and manual. */
export function dearUnitTests() {
  return ['scripts/**', ...listFiles('src').filter((file) => /\.test\.tsx?$/.test(file) && usesDearHelper(file))];
}
