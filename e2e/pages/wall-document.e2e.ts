import { servePages } from '#scripts/serve/page-server.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { scriptedLogin } from '#e2e/support/scripted.ts';
import { startService } from '#e2e/support/service.ts';
import { healthy, typeLogin, watchWall } from '#e2e/support/wall-watch.ts';
import { createWall } from '#e2e/support/walls.ts';
import { expect, test } from './test.ts';

const small = (now = Date.now) => generateCluster({ servers: 3, streams: 2, accounts: 1, r3Share: 1, now });
const asObserver = { account: 'MON' };

test('a wall takes its settings from its address, and starts again unattended', async ({ page, start }) => {
  const cluster = small(() => Date.now() + 3_600_000);
  const { url, server } = await start(cluster, asObserver);
  const wall = await watchWall(page);
  await page.goto(`${url}/wall.html?pages=verdict&theme=light&scale=9&colour=s3cret`);
  await expect(page.getByText('Sign this wall in as an observer')).toBeVisible();
  await wall.step(
    'sign in',
    () => typeLogin(page, server.urls, scriptedLogin),
    /^live .*Unknown parameter: colour \| Invalid value ignored: scale=9 \| This screen’s clock is .* behind the servers$/,
  );
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  const stored = () => page.evaluate(() => JSON.stringify(localStorage));
  await expect.poll(stored).toContain('conclave.wall.');
  expect(await stored()).not.toMatch(new RegExp(`conclave.theme|${scriptedLogin.password}`));

  await wall.step('reload', () => page.reload(), /^live verdict/);
  await page.evaluate(() => (location.hash = '#sign-out'));
  await expect(page.getByLabel('Password')).toBeVisible();
  expect(await stored()).not.toContain('conclave.wall.');
});

test('a wall offers no system user, and signs one out', async ({ page, start }) => {
  const { demoUrl, server } = await start(small());
  await page.goto(demoUrl.replace('/#', '/wall.html#'));
  await expect(page.getByRole('button', { name: /^Open as/ })).toHaveText(['Open as observer']);
  await typeLogin(page, server.urls, scriptedLogin);
  await expect(page.getByText('Signed out: this user is in the system account')).toBeVisible();
  await expect(page.getByLabel('Password')).toHaveValue('');
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('conclave.wall.');
});

test('a wall waits for a cluster that is down at its start', { tag: '@verify' }, async ({ page, start }) => {
  const cluster = Object.assign(small(), { version: '2.11.5' });
  const { url, server } = await start(cluster, asObserver);
  const wall = await watchWall(page);
  await page.goto(`${url}/wall.html?pages=verdict`);
  await wall.step('sign in', () => typeLogin(page, server.urls, scriptedLogin), /not safe on nats-server 2\.11\.5/);
  await page.waitForFunction(() => 'conclave.wall.' in localStorage);
  server.freeze(0);
  await wall.step('reload', () => page.reload(), /^none \| NOT LIVE The cluster is unreachable/);
  await wall.step('thaw', () => server.thaw(0), healthy);
  await wall.step('no responses', () => server.switches.silent.push('>'), /^(late|stale)/);
});

test(
  'a wall that starts without a network says so, and leaves the console alone',
  { tag: '@verify' },
  async ({ page }) => {
    const options = { root: demoBuild.directory, wsOrigins: [] };
    let pages = await servePages(options);
    try {
      const address = `${pages.url}/wall.html?lang=zh-CN`;
      const wall = await watchWall(page);
      await page.goto(address);
      await page.evaluate(() => navigator.serviceWorker.ready.then(() => null));
      await page.goto(pages.url);
      expect(await page.evaluate(() => navigator.serviceWorker.controller)).toBeNull();
      expect(await page.evaluate(() => caches.keys())).toEqual([]);
      await pages.close();
      await wall.step('no network', () => page.goto(address), /^none \| 非实时 此屏幕无法连接 127\.0\.0\.1/);
      pages = await servePages({ ...options, port: pages.port });
      await expect(page.getByText('请以观察者身份登录此大屏')).toBeVisible();
      await expect(page).toHaveURL(address);
    } finally {
      await pages.close();
    }
  },
);

test('a wall says why the service does not let it in', async ({ page, browser, start }) => {
  const service = await startService((await start(small())).serviceOptions('admin'));
  const listed = await createWall(service, { query: 'pages=verdict' });
  const wall = await watchWall(page);
  await wall.step('no sign-in', () => page.goto(`${service.url}/wall.html`), /This browser is not signed in/);
  await wall.step('no cluster', () => page.goto(`${service.url}/clusters/gone/wall.html`), /has no such cluster/);
  await wall.step('open', () => page.goto(listed.address), healthy);

  const other = await browser.newPage();
  await (await watchWall(other)).step('used', () => other.goto(listed.address), /This address is used or expired/);
  await other.close();
  await wall.step('revoke', () => listed.revoke(), /^none \| This wall was revoked/);
});

test('a page of the console on a wall is marked when it is not live', { tag: '@verify' }, async ({ page, start }) => {
  const { url, server } = await start(small());
  await page.goto(`${url}/wall.html#/c/C1/servers`);
  await typeLogin(page, server.urls, scriptedLogin);
  await expect(page.getByTestId('server-row')).toHaveCount(3);
  server.freeze(0);
  await expect(page.getByTestId('wall-not-live')).toContainText('NOT LIVE since');
  server.thaw(0);
  server.drop(0);
  await expect(page.getByTestId('wall-not-live')).toHaveCount(0, { timeout: 60_000 });
});
