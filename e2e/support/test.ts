import { test as base } from '@playwright/test';
import { releaseLogs } from '#scripts/cluster/kept-logs.ts';
import { stopServices } from './service.ts';

export { expect } from '@playwright/test';

export const test = base.extend<{ serverLogs: undefined; services: undefined }>({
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
