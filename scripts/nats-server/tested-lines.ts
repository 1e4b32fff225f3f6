import { isVerify } from '#scripts/test/suite.ts';
import { ensureNatsServer } from './ensure.ts';
import { lines, newestLine, type Line } from './lines.ts';

/** The release lines that a test runs on: the newest, plus the given older ones in `npm run verify`. */
export function testedLines(...older: Line[]): readonly Line[] {
  return isVerify ? [newestLine, ...older] : [newestLine];
}

/**
 * Obtains a server for each release line before the tests start, and logs each one. Rejects if a line is unavailable.
 * @param wanted `any`: whichever server is there soonest stands in for every line
 */
export async function prepareLines(wanted: readonly Line[] | 'any' = lines.map(({ line }) => line)): Promise<void> {
  for (const options of wanted === 'any' ? [{}] : wanted.map((line) => ({ line }))) {
    const { version, origin } = await ensureNatsServer(options);
    console.log(`nats-server ${version} (${origin})`);
  }
  process.env['CONCLAVE_LINES'] = [wanted].flat().join(' ');
}
