// @ts-check
import { size } from '../test/sizes.mjs';
import { ensureNatsServer } from './ensure.mjs';
import { lines, newestLine } from './lines.mjs';

/** @typedef {import('./lines.mjs').Line} Line */

/**
 * The release lines that a test runs on: the newest, plus the given older ones in `npm run verify`, or all of them with
 * `CONCLAVE_EVERY_LINE`.
 * @param {...Line} older
 * @returns {readonly Line[]}
 */
export function testedLines(...older) {
  if (process.env['CONCLAVE_EVERY_LINE']) return lines.map(({ line }) => line);
  return size === 'verify' ? [newestLine, ...older] : [newestLine];
}

/**
 * Obtains a server for each release line before the tests start, and logs each one.
 * @param {readonly Line[] | 'any'} wanted `any`: whichever server is there soonest stands in for every line
 * @returns {Promise<{ CONCLAVE_LINES: string }>} environment variables for the tests; rejects if a line is unavailable
 */
export async function prepareLines(wanted = lines.map(({ line }) => line)) {
  for (const options of wanted === 'any' ? [{}] : wanted.map((line) => ({ line }))) {
    const { version, origin } = await ensureNatsServer(options);
    console.log(`        nats-server ${version} (${origin})`);
  }
  return { CONCLAVE_LINES: [wanted].flat().join(' ') };
}
