// @ts-check
import { ensureNatsServer } from './ensure.mjs';
import { lines, newestLine } from './lines.mjs';

/** @typedef {import('./lines.mjs').Line} Line */

/** The lines that `prepareLines` obtained, passed through the environment. */
const prepared = (process.env['CONCLAVE_LINES'] ?? '').split(' ');

/**
 * The release lines that a test targets: the newest, plus the given older ones in a full run (`CONCLAVE_FULL`), or all
 * of them with `CONCLAVE_EVERY_LINE`.
 * @param {...Line} older
 * @returns {readonly Line[]}
 */
export function wantedLines(...older) {
  if (process.env['CONCLAVE_EVERY_LINE']) return lines.map(({ line }) => line);
  return process.env['CONCLAVE_FULL'] ? [newestLine, ...older] : [newestLine];
}

/**
 * Whether a test can run on a release line. If the newest is missing, the test must fail rather than be skipped.
 * @param {Line} line
 */
export function hasLine(line) {
  return line === newestLine || prepared.includes(line);
}

/**
 * The `wantedLines` that are available on this machine.
 * @param {...Line} older
 */
export function testedLines(...older) {
  return wantedLines(...older).filter(hasLine);
}

/**
 * Obtains a server for each release line before the tests start, and logs each one.
 * @param {readonly Line[]} wanted
 * @returns {Promise<{ CONCLAVE_LINES: string }>} environment variables for the tests; rejects if the newest line is unavailable
 */
export async function prepareLines(wanted = lines.map(({ line }) => line)) {
  /** @type {Line[]} */
  const got = [];
  for (const line of wanted) {
    try {
      const { version, origin } = await ensureNatsServer({ line });
      console.log(`        nats-server ${version} (${origin})`);
      got.push(line);
    } catch (error) {
      if (line === newestLine) throw error;
      console.log(`skipped nats-server ${line}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  return { CONCLAVE_LINES: got.join(' ') };
}
