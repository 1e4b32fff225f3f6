import config from '../playwright.config.ts';
import { goTo } from './support/console.ts';
import { startFront } from './support/front.ts';
import { expect, test } from './support/test.ts';
import { startWorld } from './support/world.ts';

const host = 'plain.test';
const { launchOptions } = config.use ?? {};

/** A host name that resolves to this machine but, unlike localhost, is not a secure context. */
test.use({
  launchOptions: {
    ...launchOptions,
    args: [...(launchOptions?.args ?? []), `--host-resolver-rules=MAP ${host} 127.0.0.1`],
  },
});

test('a page loaded over HTTP shows everything, is read-only and explains why', async ({ page }) => {
  const plain = await startFront(host);
  const world = await startWorld({ build: 'production', allowedOrigins: [plain.url] });
  plain.leadTo(world.url);
  try {
    const { user, password } = world.cluster.logins.admin;
    await page.goto(plain.url);
    expect(await page.evaluate(() => window.isSecureContext)).toBe(false);
    await expect(page.getByText('Conclave is therefore read-only', { exact: false })).toBeVisible();
    await page.getByLabel('Servers').fill(world.cluster.servers.map(({ wsUrl }) => wsUrl).join('\n'));
    await page.getByLabel('User', { exact: true }).fill(user);
    await page.getByLabel('Password').fill(password);
    await page.getByRole('button', { name: 'Connect', exact: true }).click();
    await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(5, {
      timeout: 20_000,
    });
    await expect(page.getByRole('alert')).toContainText('Read-only: this page was loaded over HTTP');
    for (const place of ['meta', 'streams/ORDERS/ORDERS', 'servers/n1', 'access']) {
      await goTo(page, place);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
      await expect(page.getByRole('button', { name: /…$|^Actions$/ })).toHaveCount(0);
      await expect(page.getByRole('link', { name: /…$/ })).toHaveCount(0);
    }
  } finally {
    await world.dispose();
    await plain.close();
  }
});
