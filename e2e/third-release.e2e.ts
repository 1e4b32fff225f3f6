import { clusterWith } from '../src/testing/released';
import { nodeOf, streamId } from '../src/testing/scripted-server/cluster';
import { grantedProcess, releasedText, streamsIn } from '../src/testing/third-release';
import { expect, test } from './pages/test';
import { goTo } from './support/console';
import { pageOnly } from './support/mode';
import { leaveStorage } from './support/released-storage';

test(
  'what the third release saved in the browser is still available',
  pageOnly('the browser’s database', '@verify'),
  async ({ page, start }) => {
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
    await expect(page.getByTestId('wizard-step').getByLabel('Description', { exact: true })).toHaveValue(
      'Of next week',
    );
  },
);
