import config from '../../playwright.config.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { startFront } from '#e2e/support/front.ts';
import { scriptedLogin } from '#e2e/support/scripted.ts';
import { typeLogin, watchWall } from '#e2e/support/wall-watch.ts';
import { expect, test } from './test.ts';

/** Resolves to this machine but, unlike localhost, is not a secure context. */
const host = 'plain.test';
const { launchOptions } = config.use ?? {};
const args = [...(launchOptions?.args ?? []), `--host-resolver-rules=MAP ${host} 127.0.0.1`];
test.use({ launchOptions: { ...launchOptions, args } });

test('a wall over HTTP runs, and says that it keeps no sign-in', { tag: '@verify' }, async ({ page, start }) => {
  const { url, server } = await start(generateCluster({ servers: 3, streams: 2, accounts: 1 }), { account: 'MON' });
  const plain = await startFront(host);
  plain.leadTo(url);
  try {
    const wall = await watchWall(page);
    await page.goto(`${plain.url}/wall.html?pages=verdict`);
    await expect(page.getByText('Over HTTP, credentials cannot be kept')).toBeVisible();
    await wall.step(
      'sign in',
      () => typeLogin(page, server.urls, scriptedLogin),
      /^live .*will not survive a restart$/,
    );
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('conclave.wall.');
  } finally {
    await page.close();
    await plain.close();
  }
});
