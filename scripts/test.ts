/** `npm test`: sets everything up, and runs the static checks, the unit tests and the main journeys. `CI=true` adds the rest. */
import { ensureDependencies } from './setup/dependencies.ts';
import { runNpm } from './setup/run.ts';
import prepareServer from './test/newest-server.ts';
import { playwright, vitest } from './test/runners.ts';

const isCi = process.env['CI'] === 'true';
// Saves the servers a sixth of their CPU time.
process.env['GOGC'] = '400';
if (!isCi) process.env['CONCLAVE_LINES'] = 'any';

await Promise.all([ensureDependencies(), prepareServer()]);

const failed: string[] = [];
// `lint` also checks the types, and `bundle` makes the builds.
const scripts = ['lint', 'layers', 'bundle', 'format:check', ...(isCi ? ['dead-code', 'messages'] : [])];
await Promise.all(
  scripts.map(async (name) => {
    const { code, output } = await runNpm(['run', '--silent', name]);
    console.log(code === 0 ? `${name}: passed` : `${name}: failed\n${output}`);
    if (code !== 0) failed.push(name);
  }),
);
if (!vitest(...(isCi ? [] : ['--project=unit']))) failed.push('Vitest');
if (!playwright(...(isCi ? [] : ['--project=clusters', '--grep=@quick']))) failed.push('Playwright');

console.log(failed.length === 0 ? 'All passed.' : `Failed: ${failed.join(', ')}.`);
if (failed.length > 0) process.exitCode = 1;
