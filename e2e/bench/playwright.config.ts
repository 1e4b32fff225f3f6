import base from '../../playwright.config.ts';

/** Runs serially, so that each benchmark has all cores to itself. */
export default {
  ...base,
  projects: undefined,
  // Tracing would be measured too.
  use: { ...base.use, trace: 'off' },
  workers: 1,
  testDir: '.',
  testMatch: '**/*.bench.ts',
  timeout: 600_000,
  reporter: [['list']],
};
