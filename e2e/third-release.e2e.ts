import { clusterWith } from '#testing/released.ts';
import { nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import { grantedProcess, releasedText, streamsIn } from '#testing/third-release.ts';
import { expect, test } from './pages/test.ts';
import { goTo } from './support/console.ts';
import { leaveStorage } from './support/released-storage.ts';

test('what the third release saved in the browser is still available', async ({ page, start }) => {
  const cluster = clusterWith(4, streamsIn('state'));
  nodeOf(cluster, 'n1').id = grantedProcess;
  cluster.streams.get(streamId('APP', 'SCRATCH'))!.lastSeq = 0;
  const world = await start(cluster);
  await leaveStorage(page, world.url, releasedText);
  await page.goto(world.demoUrl);
  await page.getByRole('button', { name: /admin/i }).click();
  await expect(page.getByTestId('overview-sentence')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');

  await expect(page.getByText('Messages lost: at least 7.').first()).toBeVisible();
  await goTo(page, 'streams/APP/INVOICES/replicas');
  await expect(page.getByText('n2 lacks or cannot read 1 message: sequence 77').first()).toBeVisible();
  await goTo(page, 'streams/APP/ORDERS/replicas');
  await expect(page.getByText('5 messages were compared on n1, n2 and n4').first()).toBeVisible();
  await goTo(page, 'create/stream?account=APP&step=essentials');
  await expect(page.getByTestId('wizard-step').getByLabel('Description', { exact: true })).toHaveValue('Of next week');
});
