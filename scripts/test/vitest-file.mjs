// @ts-check
/**
 * Runs before each unit test file: records the file's cost for `vitest-reporter.mjs` and resets stubs so that nothing
 * leaks into the next file.
 */
import { setImmediate } from 'node:timers/promises';
import { afterAll, vi } from 'vitest';
import { cpuSeconds } from './cpu-time.mjs';

const before = cpuSeconds();

// A busy machine can stall for longer than the default of 1 s.
if ('document' in globalThis) (await import('@testing-library/react')).configure({ asyncUtilTimeout: 30_000 });

afterAll(async ({}, file) => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.useRealTimers();
  // React may have scheduled effects, which need the window that is removed after a process's last file.
  await setImmediate();
  const now = cpuSeconds();
  if (before !== undefined && now !== undefined) Object.assign(file.meta, { cpuSeconds: now - before });
});
