import { addStream, nodeOf, restart } from '../../src/testing/scripted-server/cluster';
import { openHealthy } from '../support/console';
import { demoCluster } from './demo';
import { expect, test } from './test';

test('an outage stays on the overview and the activity page after it has ended', async ({ page, start }) => {
  const cluster = demoCluster();
  addStream(cluster, 'APP', 'LONELY', ['n3']);
  await openHealthy(page, await start(cluster), 'overview');
  nodeOf(cluster, 'n3').up = false;
  const latest = page.getByTestId('latest-incident');
  await expect(latest).toContainText(/Outage.*ongoing/, { timeout: 30_000 });
  restart(cluster, 'n3');
  await expect(latest).not.toContainText('ongoing', { timeout: 30_000 });
  await latest.click();
  const incident = page.getByTestId('incident');
  await expect(incident).toHaveAttribute('data-state', 'ended');
  await expect(incident).toContainText(/streams? unavailable.*streams degraded/);
  await expect(incident.getByRole('link', { name: 'n3', exact: true })).toHaveAttribute('href', /servers\/n3$/);
  await incident.getByRole('link', { name: 'APP/LONELY' }).click();
  await expect(page).toHaveURL(/streams\/APP\/LONELY/);
});
