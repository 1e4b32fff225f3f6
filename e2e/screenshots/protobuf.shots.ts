import { expect, test } from '@playwright/test';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { goTo } from '#e2e/support/console.ts';
import { verdictOf } from '#e2e/support/demo.ts';
import { walkThroughProtobuf } from '#e2e/support/protobuf-journey.ts';
import { afterServices, clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { saveInBothThemes } from './save.ts';

test.use({
  viewport: { width: 1366, height: 900 },
  contextOptions: { reducedMotion: 'reduce' },
  actionTimeout: 30_000,
});
test.describe.configure({ timeout: 300_000 });
test.afterEach(stopServices);

test('Protobuf bodies, with and without a schema', async ({ page }) => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['zrh-1', 'zrh-2', 'zrh-3'] });
  afterServices(() => cluster.dispose());
  const { admin: login, app } = cluster.logins;
  await page.goto((await startService({ urls: cluster.servers.map(clientUrl), login, accounts: [app] })).address);
  await expect(verdictOf(page)).toHaveText('Healthy', { timeout: 90_000 });
  const client = await connectAs(cluster, 'app');
  afterServices(() => client.close());
  const save = (name: string) => page.mouse.move(0, 0).then(() => saveInBothThemes(page, name));
  await walkThroughProtobuf(page, client, save);

  await page.setViewportSize({ width: 390, height: 800 });
  await goTo(page, 'streams/APP/SALES/messages');
  await page.getByTestId('message-row').nth(1).click();
  await page.getByTestId('protobuf-type').scrollIntoViewIfNeeded();
  await save('protobuf-phone');
});
