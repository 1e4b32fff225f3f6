import base from '../../playwright.config.ts';

/** Runs serially, so that each check has all cores to itself. */
export default {
  ...base,
  projects: undefined,
  grepInvert: [],
  workers: 1,
  testDir: '.',
  testMatch: '**/*.check.ts',
  timeout: 1_200_000,
};
