import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { isVerify } from './scripts/test/suite.ts';

const executablePath = process.env['CHROMIUM_PATH'];

/** A test's page lives for seconds, too briefly for optimised code to pay. What measures time does not use this. */
const forShortLives = '--js-flags=--no-maglev --no-turbofan --single-threaded-gc --min-semi-space-size=16';

/** What `npm test` (`@quick`) and CI run. The projects of `npm run verify` are in `e2e/checks/playwright.config.ts`. */
export default defineConfig({
  testDir: 'e2e',
  grepInvert: /@verify/,
  globalSetup: ['newest-server', 'browser'].map((name) => `${import.meta.dirname}/scripts/test/${name}.ts`),
  // A browser with its servers keeps most of a core busy.
  workers: availableParallelism(),
  projects: [
    // Real servers, which the tests of a file share or start one after the other.
    { name: 'clusters', testMatch: '**/e2e/*.e2e.ts' },
    // One test of each kind runs a second time, through the service.
    { name: 'journeys', testMatch: '**/*.e2e.ts', grep: /@journey/ },
    // The page against a simulated cluster that each test starts. Last, because these short tests fill any gap.
    { name: 'pages', testMatch: '**/e2e/pages/*.e2e.ts', fullyParallel: true },
  ],
  retries: 0,
  forbidOnly: true,
  // A last resort, since waits have their own timeouts. The accessibility checks take a minute on two cores.
  timeout: 240_000,
  // Allows for a busy machine. Assertions with a time limit set their own timeout.
  expect: { timeout: 15_000 },
  // Short, so that a failure of the checks before these is still in view.
  reporter: [['dot']],
  use: {
    browserName: 'chromium',
    // Steps, console and errors. Snapshots of the DOM would cost 40 % more CPU time: `--trace=on` adds them.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false, sources: false },
    screenshot: 'only-on-failure',
    viewport: { width: 1440, height: 900 },
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      // A custom --disable-features replaces the driver's list, which would switch off storage partitioning.
      args: [
        ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
        '--disable-features=Translate,SpareRendererForSitePerProcess',
        ...(isVerify ? [] : [forShortLives]),
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
      ],
    },
  },
});
