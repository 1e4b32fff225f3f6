import { workClient } from '#testing/findings/work-client.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, serverRow } from './support/console.ts';
import { clientUrl, startService } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld } from './support/world.ts';

const patient = { timeout: 60_000 };

test('a restart of the service changes no story', { tag: '@verify' }, async ({ page }) => {
  const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
  const { cluster } = world;
  try {
    const app = await workClient(cluster, 3);
    await app.stream('JOBS');
    await app.consumer('JOBS');
    await app.publish('JOBS', 5);
    await app.close();
    const service = await startService({
      urls: cluster.servers.map(clientUrl),
      login: cluster.logins.admin,
      config: { thresholds: { 'no-pulls-after': '10s' } },
    });
    const restart = async () => {
      await service.stop('SIGTERM');
      await service.start();
      await page.reload();
    };
    const finding = (code: string) => page.locator(`[data-code="${code}"][data-phase="open"]`).first();
    await page.goto(service.oneTimeAddress);
    await expect(finding('consumerNoPulls')).toBeVisible(patient);
    await cluster.kill('n3');
    await expect(finding('serverSilent')).toBeVisible(patient);

    await restart();
    await expect(finding('consumerNoPulls')).toBeVisible(patient);
    await expect(finding('serverSilent')).toBeVisible(patient);
    await expect(page.getByText('checking again')).toHaveCount(0, patient);
    await expect(finding('serverSilent')).toBeVisible();
    await cluster.start('n3');
    await expect(serverRow(page, 'n3')).toHaveAttribute('data-presence', 'answering', patient);

    await Promise.all(cluster.servers.map(({ name }) => cluster.kill(name)));
    await restart();
    await page.getByRole('link', { name: 'Open the history and the audit log' }).click(patient);
    await expect(page.getByRole('alert').first()).toHaveText('The Conclave service is not connected to the cluster');
    const restarts = page.getByText('Conclave was restarted');
    const ofConsumer = page.getByText('A consumer is delivering nothing');
    await expect(restarts).toHaveCount(2);
    await expect(ofConsumer).toHaveCount(1);
    await expectCleanInBothThemes(page);

    await Promise.all(cluster.servers.map(({ name }) => cluster.start(name)));
    await expect(page.locator('[data-state="live"]').first()).toBeVisible(patient);
    await goTo(page, 'overview');
    await expect(finding('consumerNoPulls')).toBeVisible(patient);
    await goTo(page, 'activity?filter=Conclave was restarted');
    await expect(restarts).toHaveCount(2);
  } finally {
    await world.dispose();
  }
});
