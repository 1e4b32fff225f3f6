import { size } from '#scripts/test/sizes.ts';
import { ensureNatsServer } from './ensure.ts';
import { lines, newestLine, type Line } from './lines.ts';

/**
 * The release lines that a test runs on: the newest, plus the given older ones in `npm run verify`, or all of them with
 * `CONCLAVE_EVERY_LINE`.
 */
export function testedLines(...older: Line[]): readonly Line[] {
  if (process.env['CONCLAVE_EVERY_LINE']) return lines.map(({ line }) => line);
  return size === 'verify' ? [newestLine, ...older] : [newestLine];
}

/**
 * Obtains a server for each release line before the tests start, and logs each one.
 * @param wanted `any`: whichever server is there soonest stands in for every line
 * @returns environment variables for the tests; rejects if a line is unavailable
 */
export async function prepareLines(
  wanted: readonly Line[] | 'any' = lines.map(({ line }) => line),
): Promise<{ CONCLAVE_LINES: string }> {
  for (const options of wanted === 'any' ? [{}] : wanted.map((line) => ({ line }))) {
    const { version, origin } = await ensureNatsServer(options);
    console.log(`        nats-server ${version} (${origin})`);
  }
  return { CONCLAVE_LINES: [wanted].flat().join(' ') };
}
