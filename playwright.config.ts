import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { size } from './scripts/test/sizes.ts';

const executablePath = process.env['CHROMIUM_PATH'];

/** With `CONCLAVE_MODE=service`, pages reach their cluster through the service instead of by themselves. */
const isService = process.env['CONCLAVE_MODE'] === 'service';
const throughService = {
  metadata: { mode: 'service' },
  // These start a service themselves, in either mode.
  testIgnore: '**/e2e/service-*.e2e.ts',
};
const mode = isService ? throughService : {};

/** A test's page lives for seconds, too briefly for optimised code to pay. What measures time does not use this. */
const forShortLives = '--js-flags=--no-maglev --no-turbofan --single-threaded-gc --min-semi-space-size=16';

export default defineConfig({
  testDir: 'e2e',
  ...(size === 'quick' && { grep: /@quick/ }),
  grepInvert: [
    /@check/,
    ...(size === 'verify' ? [] : [/@screens|@verify|@matrix/]),
    ...(isService ? [/@page-only/] : []),
  ],
  // A browser with its servers keeps most of a core busy.
  workers: availableParallelism(),
  projects: [
    // Real servers, which the tests of a file share or start one after the other.
    { name: 'clusters', testMatch: '**/e2e/*.e2e.ts', ...mode },
    // One test of each kind runs a second time, through the service.
    ...(size === 'full' && !isService
      ? [{ name: 'journeys', testMatch: '**/*.e2e.ts', grep: /@journey/, ...throughService }]
      : []),
    // The page against a simulated cluster that each test starts. Last, because these short tests fill any gap.
    { name: 'pages', testMatch: '**/e2e/pages/*.e2e.ts', fullyParallel: true, ...mode },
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
        ...(size === 'verify' ? [] : [forShortLives]),
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
      ],
    },
  },
});
