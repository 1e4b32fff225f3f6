import { spawnSync } from 'node:child_process';
import { root } from '#scripts/setup/run.ts';

/** @returns whether it passed */
function start(program: string, ...args: readonly string[]): boolean {
  const options = { cwd: root, stdio: 'inherit' } as const;
  return spawnSync(process.execPath, [`node_modules/${program}`, ...args], options).status === 0;
}

export const vitest = (...args: readonly string[]): boolean => start('vitest/vitest.mjs', 'run', ...args);

export const playwright = (...args: readonly string[]): boolean => start('@playwright/test/cli.js', 'test', ...args);
