import { expect, test, type Locator, type Page } from '@playwright/test';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { realisticName, realisticServers } from '#scripts/demo/realistic.ts';
import { sharedService, type TestServiceOptions } from './service.ts';

type DemoRole = 'admin' | 'observer';

/** A cluster with the demo's users, and the two ways to open it. */
export interface Demo {
  /** The URL that `npm start` prints. */
  readonly demoUrl: string;
  serviceOptions(role: DemoRole): TestServiceOptions;
}

/** Whether the running test reaches its cluster through the service, as a `@journey` does the second time. */
export const isServiceMode = () => test.info().project.name === 'journeys';

/** The address to open. In page-only mode, the role is chosen on the page that it leads to. */
export async function demoAddress(world: Demo, role: DemoRole = 'admin'): Promise<string> {
  return isServiceMode() ? (await sharedService(world.serviceOptions(role))).address : world.demoUrl;
}

/** Opens the demo and signs in with a role, as a new user would. `file`: another document, such as `wall.html`. */
export async function openDemo(page: Page, world: Demo, role: DemoRole = 'admin', file = '') {
  await page.goto((await demoAddress(world, role)).replace('/#', `/${file}#`));
  if (!isServiceMode()) await page.getByRole('button', { name: `Open as ${role}` }).click();
  if (file === 'wall.html') {
    // Without a route, this document is the wall monitor.
    await expect(page.getByTestId('wall')).toBeVisible();
    await goTo(page, 'overview');
  }
  await waitForOverview(page);
}

/** Selects a role on the demo's connect page. */
export async function chooseRole(page: Page, role: DemoRole) {
  await page.getByRole('button', { name: `Open as ${role}` }).click();
  await waitForOverview(page);
}

export async function waitForOverview(page: Page) {
  await expect(page.getByTestId('overview-sentence')).toBeVisible({ timeout: 20_000 });
}

const clusterOf = (page: Page) => (page.url().includes(`/c/${realisticName}/`) ? realisticName : 'C1');

/** Navigates to a page of the cluster without reloading. */
export async function goTo(page: Page, path: string, cluster = clusterOf(page)) {
  await page.evaluate(
    (hash) => {
      location.hash = hash;
    },
    `#/c/${encodeURIComponent(cluster)}/${path}`,
  );
}

/** Opens the menu with the session's details, the theme, the language and the way out. */
export async function openUserMenu(page: Page) {
  await page.getByTestId('user-menu').click();
}

export async function leaveBy(page: Page, name: 'Sign out' | 'Disconnect') {
  await openUserMenu(page);
  await page.getByRole('button', { name, exact: true }).click();
}

/** Presses Enter once the button is enabled. `press` alone does not wait for that and would have no effect. */
export async function pressEnter(button: Locator) {
  await expect(button).not.toHaveAttribute('aria-disabled', 'true', { timeout: 30_000 });
  await button.press('Enter');
}

/** Presses `g` and the key without waiting for the page in between: the second must follow within 1.2 s. */
export async function pressChord({ keyboard }: Page, key: string) {
  await Promise.all([keyboard.press('g'), keyboard.press(key)]);
}

/** Saves the first list of expected assets. */
export async function saveExpected(page: Page | Locator) {
  await page.getByTestId('expected-none').getByRole('button', { name: 'Save what exists now' }).click();
  await expect(page.getByTestId('expected-saved')).toContainText('Saved');
}

/** Waits until `shown` names the meta leader. The servers are asked each time: after a restart they may elect another. */
export async function expectMetaLeader(cluster: Cluster, shown: Locator) {
  await expect(async () => {
    await expect(shown).toHaveAttribute('data-leader', await cluster.waitForMetaLeader(), { timeout: 3_000 });
  }).toPass({ timeout: 90_000 });
}

export const serverRow = (page: Page, name: string): Locator =>
  page.locator(`[data-testid="server-row"][data-server="${name}"]`);

export const streamRow = (page: Page, account: string, name: string): Locator =>
  page.locator(`[data-testid="stream-row"][data-account="${account}"][data-stream="${name}"]`);

export const copyRow = (page: Page, server: string): Locator =>
  page.locator(`[data-testid="copy-row"][data-server="${server}"]`);

/** Opens the demo, waits until it has fully loaded, then navigates to a page. */
export async function openHealthy(page: Page, world: Demo, screen?: string) {
  await openDemo(page, world);
  await waitForHealthy(page);
  if (screen !== undefined) await goTo(page, screen);
}

/** Waits until all of the demo's servers are responding and the overview reports nothing critical. */
export async function waitForHealthy(page: Page) {
  await waitForOverview(page);
  const servers = clusterOf(page) === realisticName ? realisticServers.length : 5;
  await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(servers, {
    timeout: 20_000,
  });
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', /ok|warn/, { timeout: 20_000 });
}
