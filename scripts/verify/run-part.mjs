// @ts-check
import { runPackage } from '../setup/run.mjs';
import { sizeVariable } from '../test/sizes.mjs';
import { provide } from './needs.mjs';

/**
 * Sets a part up, unless that has been done, and runs it.
 * @param {string} name
 * @param {import('./parts.mjs').Part} part
 * @param {object} options
 * @param {readonly string[]} options.filters go to the runner
 * @param {number} options.endsAt in Unix ms
 * @param {(line: string) => void} options.say gets the part's output
 * @returns {Promise<{ result: 'passed' | 'failed' | 'out of time', seconds: number }>} the time without the set-up
 */
export async function runPart(name, { runner, args, needs, env }, { filters, endsAt, say }) {
  const provided = await provide(needs).catch((/** @type {Error} */ error) => {
    say(error.message);
    return null;
  });
  if (provided === null) return { result: 'failed', seconds: 0 };
  const startedAt = Date.now();
  const [program, command] =
    runner === 'vitest'
      ? ['vitest/vitest.mjs', ['run']]
      : ['@playwright/test/cli.js', ['test', `--output=test-results/${name}`]];
  // Where tests are divided among several parts, a filter may leave nothing for this one.
  const isDivided = runner === 'playwright' && (name.includes('/') || env?.['CONCLAVE_MODE'] !== undefined);
  const mayBeEmpty = filters.length > 0 && isDivided ? ['--pass-with-no-tests'] : [];
  const { code } = await runPackage(program, [...command, ...args, ...filters, ...mayBeEmpty], {
    env: { ...provided, ...env, [sizeVariable]: 'verify' },
    onLine: say,
    // Playwright closes its browsers only at SIGINT.
    ...(endsAt < Infinity && { timeoutMs: Math.max(1, Math.ceil(endsAt - startedAt)), killSignal: 'SIGINT' }),
  });
  const seconds = Math.round((Date.now() - startedAt) / 1000);
  if (Date.now() >= endsAt) return { result: 'out of time', seconds };
  return { result: code === 0 ? 'passed' : 'failed', seconds };
}
