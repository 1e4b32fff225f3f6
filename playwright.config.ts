import { defineConfig } from '@playwright/test';

const executablePath = process.env['CHROMIUM_PATH'];

const isFull = process.env['CONCLAVE_FULL'] === '1';
const isMatrix = process.env['CONCLAVE_MATRIX'] === '1';
/** With `CONCLAVE_MODE=service`, pages reach their cluster through the service instead of by themselves. */
const isService = process.env['CONCLAVE_MODE'] === 'service';
const throughService = {
  metadata: { mode: 'service' },
  // These start a service themselves, in either mode.
  testIgnore: '**/e2e/service-*.e2e.ts',
};
const mode = isService ? throughService : {};

export default defineConfig({
  testDir: 'e2e',
  // Some tests run only in the full suite (`CI=true`), and some only in a check.
  grepInvert: [
    /@check/,
    ...(isMatrix ? [] : [/@matrix/]),
    ...(isFull ? [] : [/@full/]),
    ...(isService ? [/@page-only/] : []),
  ],
  // Tests that wait for elections and polls leave room for others.
  workers: 4,
  projects: [
    // The page against a simulated cluster that each test starts. Keeps one core busy.
    { name: 'pages', testMatch: '**/e2e/pages/*.e2e.ts', fullyParallel: true, workers: 2, ...mode },
    // Real servers, which the tests of a file share or start one after the other.
    { name: 'clusters', testMatch: '**/e2e/*.e2e.ts', ...mode },
    // Tests with time limits. `npm test` runs nothing else at the same time.
    { name: 'alone', testMatch: '**/e2e/alone/*.e2e.ts', workers: 1, ...mode },
    // One test of each kind runs a second time, through the service.
    ...(isFull && !isService
      ? [{ name: 'journeys', testMatch: '**/*.e2e.ts', grep: /@journey/, ...throughService }]
      : []),
  ],
  retries: 0,
  forbidOnly: true,
  // A last resort, since waits have their own timeouts. The accessibility checks take a minute on two cores.
  timeout: 240_000,
  // Allows for a busy machine. Assertions with a time limit set their own timeout.
  expect: { timeout: 15_000 },
  reporter: [['list']],
  use: {
    browserName: 'chromium',
    viewport: { width: 1440, height: 900 },
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      // A custom --disable-features replaces the driver's list, which would switch off storage partitioning.
      args: [
        ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
        '--disable-features=Translate',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
      ],
    },
  },
});
