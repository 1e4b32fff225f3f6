import base from '../../playwright.config.ts';

export default {
  ...base,
  projects: undefined,
  workers: 1,
  testDir: '.',
  testMatch: '**/*.shots.ts',
  timeout: 180_000,
  reporter: [['list']],
};
