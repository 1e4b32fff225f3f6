import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import config from '../playwright.config.ts';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { leaveBy } from './support/console.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { startReverseProxy, type ReverseProxy } from './support/reverse-proxy.ts';
import { password, test as base } from './support/team.ts';
import { expect } from './support/test.ts';

const host = 'console.test';
const { launchOptions } = config.use ?? {};

const test = base.extend<{ front: ReverseProxy }>({
  front: async ({ team }, use) => {
    const proxy = await startReverseProxy(team.port, (await makeCertificates(team.file('tls'), [host])).server);
    await use(proxy);
    proxy.close();
  },
});

test.use({
  ignoreHTTPSErrors: true,
  launchOptions: {
    ...launchOptions,
    args: [...(launchOptions?.args ?? []), `--host-resolver-rules=MAP ${host} 127.0.0.1`],
  },
});

/** For waits that include the pauses between attempts to connect. */
const reconnected = { timeout: 60_000 };
const alert = (page: Page) => page.getByTestId('service-screen').getByRole('alert');
const expectLive = (page: Page) =>
  expect(page.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live', reconnected);

test('behind a proxy, a person signs in by keyboard, keeps the link, and is told when they are removed', async ({
  page,
  team,
  front,
}) => {
  const url = `https://${host}:${String(front.port)}/nats`;
  const [, token] = await Promise.all([team.user('add alice --role operator'), team.token('add ci --role viewer')]);
  await team.start('--url', url, '--auth-passwords', team.file('passwords'), '--auth-tokens', team.file('tokens'));
  await page.goto(`${url}#/c/C1/servers?view=report`);
  await expect(page.getByLabel('Name')).toBeFocused();
  await page.keyboard.type('alice');
  await page.keyboard.press('Tab');
  await page.keyboard.type('not the password\n');
  await expect(alert(page)).toHaveText('The name or the password is wrong.');
  await expectCleanInBothThemes(page);
  await page.keyboard.type(`${password}\n`);
  await expectLive(page);
  await expect(page).toHaveURL(`${url}/#/c/C1/servers?view=report`);

  await team.user('remove alice');
  await expect(alert(page)).toContainText('was changed or removed');
  await page.getByRole('button', { name: 'With a token' }).click();
  await page.getByLabel('Token').fill(token);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await expectLive(page);
  await leaveBy(page, 'Sign out');
  await expect(alert(page)).toContainText('You have signed out');
  await expect(page.getByLabel('Password')).toBeVisible();
});

test('a person whom the proxy names waits for a role, and leaves when its session ends', async ({
  page,
  team,
  front,
}) => {
  const url = `https://${host}:${String(front.port)}`;
  const roles = team.file('roles');
  writeFileSync(roles, '');
  await team.start('--url', url, '--auth-header', 'X-User', '--auth-roles', roles, '--proxy-from', '127.0.0.1');
  await page.clock.install();
  await page.goto(url);
  await expect(alert(page)).toContainText('The proxy did not say who you are');
  front.identity = { 'x-user': 'alice@example.com' };
  await expect(alert(page)).toContainText('You are signed in as alice@example.com.', reconnected);
  await expect(page.getByRole('textbox')).toHaveCount(0);
  writeFileSync(roles, 'alice@example.com:viewer\n');
  await expectLive(page);
  await leaveBy(page, 'Sign out');
  await expect(page.getByText('You are signed in through a proxy.')).toBeVisible();

  front.identity = null;
  await page.clock.fastForward(45_000);
  await expect(alert(page)).toContainText('The proxy no longer lets this browser through');
  await expect(page.getByRole('button', { name: 'Sign in again' })).toBeVisible();
});

test('with --allow-http, a page that is no secure context signs in', async ({ page, team }) => {
  const url = `http://${host}:${String(team.port)}`;
  const token = await team.token('add ci --role viewer');
  await team.start('--url', url, '--auth-tokens', team.file('tokens'), '--allow-http');
  await page.goto(url);
  await page.getByLabel('Token').fill(token);
  await expect(page.getByRole('button', { name: 'With a password' })).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expectLive(page);
});
