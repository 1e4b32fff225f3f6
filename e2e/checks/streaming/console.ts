import type { Page } from '@playwright/test';
import { pageAccess, pageAddress, serviceAccess } from '#scripts/streaming/access.ts';
import type { StreamingServers } from '#scripts/streaming/system.ts';
import { openDemo, waitForOverview } from '#e2e/support/console.ts';
import { sharedService } from '#e2e/support/service.ts';
import { startWorld, type World } from '#e2e/support/world.ts';

/** An empty JetStream cluster of three servers to move to. */
export const startMoveTarget = () => startWorld({ names: ['n1', 'n2', 'n3'], fill: false });

/** Signs in to a service as the administrator, with a user of the account APP and of the system `old`. */
export async function openService(page: Page, world: World, old: StreamingServers) {
  const users = { accounts: [world.cluster.logins.app], streaming: [serviceAccess('old', old)] };
  await page.goto((await sharedService({ ...world.serviceOptions('admin'), ...users })).address);
  await waitForOverview(page);
}

/** The same in page-only mode. */
export async function openPageOnly(page: Page, world: World, old: StreamingServers) {
  world.setConfig({ streaming: [pageAddress('old', old)] });
  world.setDemoExtras({ accounts: [world.cluster.logins.app], streaming: [pageAccess('old', old)] });
  await openDemo(page, world);
}
