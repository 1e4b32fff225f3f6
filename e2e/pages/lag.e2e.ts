import { addStream } from '../../src/testing/scripted-server/cluster';
import { openDemo, goTo } from '../support/console';
import { demoCluster } from './demo';
import { expect, test } from './test';

/** Long enough for several stream polls (ms). */
const patient = { timeout: 40_000 };

test('a replica that has caught up is no longer counted as behind', async ({ page, start }) => {
  const cluster = demoCluster();
  const { behind } = addStream(cluster, 'APP', 'SLOW', ['n1', 'n2', 'n3']);
  behind.set('n3', 50);
  await openDemo(page, await start(cluster));
  await goTo(page, 'lag');
  const now = page.getByRole('region', { name: 'Behind now' });
  await expect(now.getByTestId('lag-row')).toHaveCount(1, patient);
  behind.clear();
  await expect(now).toContainText(/Behind now\s*0/, patient);
  await expect(now.getByTestId('lag-row')).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Caught up in the last hour' }).getByTestId('lag-row')).toHaveCount(1);
});
