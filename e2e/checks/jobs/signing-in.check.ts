import type { Page } from '@playwright/test';
import { openHealthy } from '#e2e/support/console.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { startTally } from './tally.ts';

let world: World;
test.afterEach(() => world.dispose());

async function signIn(page: Page, { url = '', password = world.cluster.logins.admin.password } = {}) {
  const user = startTally(page);
  if (url !== '') await user.enter(url, { field: page.getByLabel('Servers') });
  await user.enter(world.cluster.logins.admin.user, { field: page.getByLabel('User', { exact: true }), end: 'Tab' });
  await user.enter(password, { end: 'Enter' });
  return user;
}

test('open a colleague’s link', async ({ page, browser }, { title }) => {
  world = await startWorld();
  await openHealthy(page, world, 'streams?filter=ORDERS_&sort=-bytes');
  const colleague = await browser.newPage();
  const urls = world.cluster.servers.map(({ wsUrl }) => wsUrl);
  const servers = [
    { name: 'other', urls: ['ws://127.0.0.1:1'] },
    { name: 'C1', urls },
  ];
  await colleague.route('**/config.json', (route) => route.fulfill({ json: { servers } }));
  await colleague.goto(page.url());
  await expect(colleague.getByRole('heading', { level: 1 })).toHaveText('Connect to cluster C1');
  const user = await signIn(colleague);
  await user.see(colleague.getByTestId('stream-row').first());
  user.end(title, 2);
  expect(colleague.url()).toBe(page.url());
  await expect(colleague.getByRole('searchbox')).toHaveValue('ORDERS_');
  await colleague.close();
});

for (const [mistake, advice] of [
  ['a wrong password', /Authorization Violation/],
  ['an address that the page may not reach', /config\.json/],
  ['an origin that the servers do not allow', /allowed_origins/],
] as const)
  test(`learn why signing in fails with ${mistake}`, async ({ page }, { title }) => {
    const allowedOrigins = mistake.includes('origin') ? { allowedOrigins: ['https://console.example.com'] } : {};
    world = await startWorld({ fill: false, ...allowedOrigins });
    const { wsUrl, clientPort } = world.cluster.server('n1');
    await page.goto(world.url);
    const user = await signIn(page, {
      url: mistake.includes('address') ? `ws://127.0.0.1:${String(clientPort)}` : wsUrl,
      ...(mistake.includes('password') && { password: 'wrong' }),
    });
    await user.see(page.getByRole('alert').filter({ hasText: advice }));
    user.end(title, 3);
  });
