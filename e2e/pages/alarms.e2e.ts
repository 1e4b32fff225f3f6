import { addStream, nodeOf } from '../../src/testing/scripted-server/cluster';
import { openStreamTab } from '../support/action-menu';
import { goTo, openDemo, openHealthy, streamRow } from '../support/console';
import { demoCluster } from './demo';
import { expect, test } from './test';

const advisory = (type: string, fields: object) => ({
  type: `io.nats.jetstream.advisory.v1.${type}`,
  id: type,
  timestamp: new Date().toISOString(),
  ...fields,
});

test('the server page lists health check errors and links each to its stream', async ({ page, start }) => {
  const cluster = demoCluster();
  const error = "JetStream stream 'APP > AUDIT' is not current: stream write error: no space left on device";
  nodeOf(cluster, 'n2').unwell = [{ type: 'STREAM', account: 'APP', stream: 'AUDIT', error }];
  await openDemo(page, await start(cluster));
  await expect(page.getByTestId('overview-sentence')).toHaveText('Critical');
  await goTo(page, 'servers/n2');
  const reasons = page.getByTestId('health-reasons');
  await expect(reasons).toContainText('n2 is failing its health check');
  await reasons.getByRole('link', { name: error }).click();
  await expect(page).toHaveURL(/streams\/APP\/AUDIT/);
  await goTo(page, 'servers/n1');
  await expect(page.getByTestId('server-title')).toContainText('n1');
  await expect(page.getByText('Health check', { exact: true })).toBeVisible();
  await expect(reasons).toHaveCount(0);
});

test('a full disk is listed as a problem, and activity entries link to their server or stream', async ({
  page,
  start,
}) => {
  const world = await start();
  await openHealthy(page, world, 'overview');
  const n3 = nodeOf(world.server.cluster, 'n3');
  n3.disabled = true;
  world.server.publish({
    subject: '$JS.EVENT.ADVISORY.SERVER.OUT_OF_STORAGE',
    json: advisory('server_out_of_space', { server: 'n3', server_id: n3.id, stream: 'AUDIT', cluster: 'C1' }),
  });
  await expect(page.locator('[data-testid="finding"][data-code="outOfStorage"]')).toContainText(
    'n3 is out of disk space',
  );
  await goTo(page, 'activity');
  // The scripted server sends no audit advisories. Conclave finds that out once it listens to the accounts.
  await expect(page.getByTestId('advisories-missing')).toContainText('Who did what is unknown in APP');
  world.server.publish({
    subject: 'APP.$JS.EVENT.ADVISORY.STREAM.SNAPSHOT_COMPLETE.AUDIT',
    json: advisory('snapshot_complete', { stream: 'AUDIT', error: 'flow control timeout' }),
  });
  const entry = (kind: string) => page.locator(`[data-testid="activity"][data-kind="${kind}"]`);
  await expect(entry('outOfStorage').getByRole('link', { name: 'n3' })).toBeVisible();
  await expect(entry('backupFailed')).toContainText('flow control timeout');
  await entry('backupFailed').getByRole('link', { name: 'APP/AUDIT' }).click();
  await expect(page).toHaveURL(/streams\/APP\/AUDIT/);
});

test('an offline stream and its consumer show the reason that the servers report', async ({ page, start }) => {
  const cluster = demoCluster();
  const reason = 'unsupported - required API level: 4, current API level: 2';
  addStream(cluster, 'APP', 'NEWER', []).offline = reason;
  await openDemo(page, await start(cluster));
  await goTo(page, 'streams');
  const row = streamRow(page, 'APP', 'NEWER');
  await expect(row).toContainText('unavailable');
  await expect(row).toContainText(reason);
  await goTo(page, 'streams/APP/NEWER');
  await expect(page.getByText(`The servers store this stream but are not running it: ${reason}`)).toBeVisible();
  await openStreamTab(page, 'Configuration');
  await expect(page.getByText('Configuration unknown: no responding server')).toBeVisible();
  await goTo(page, 'streams/APP/NEWER/consumers/READER');
  await expect(page.getByText('The servers are not running this consumer')).toBeVisible();
  await expect(page.getByText(`consumer is offline: ${reason}`)).toBeVisible();
});
