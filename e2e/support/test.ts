import { test as base } from '@playwright/test';
import { releaseLogs } from '#scripts/cluster/kept-logs.ts';
import { cpuSeconds } from '../../scripts/test/cpu-time.ts';
import { stopServices } from './service.ts';

export { expect } from '@playwright/test';

/** This worker's CPU time at the end of the previous test, so a file's setup counts towards its first test. */
let before = cpuSeconds();

export const test = base.extend<{ cpuTime: undefined; serverLogs: undefined; services: undefined }>({
  // Annotates each result with the test's CPU time, for the run report.
  cpuTime: [
    async ({}, use, info) => {
      await use(undefined);
      const now = cpuSeconds();
      if (before !== undefined && now !== undefined)
        info.annotations.push({ type: 'cpuSeconds', description: (now - before).toFixed(2) });
      before = now;
    },
    { auto: true },
  ],
  serverLogs: [
    async ({}, use, info) => {
      await use(undefined);
      releaseLogs(info.status === info.expectedStatus ? null : info.outputPath('servers'));
    },
    { auto: true },
  ],
  services: [
    async ({}, use) => {
      await use(undefined);
      await stopServices();
    },
    { auto: true },
  ],
});
