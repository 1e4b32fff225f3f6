// @ts-check
/**
 * Runs before each unit test file: records the file's cost for `vitest-reporter.mjs` and resets stubs so that nothing
 * leaks into the next file.
 */
import { afterAll, vi } from 'vitest';
import { cpuSeconds } from './cpu-time.mjs';

const before = cpuSeconds();

afterAll(({}, file) => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.useRealTimers();
  const now = cpuSeconds();
  if (before !== undefined && now !== undefined) Object.assign(file.meta, { cpuSeconds: now - before });
});
