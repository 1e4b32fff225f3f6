import type { Page } from '@playwright/test';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { auditedAccounts } from '#testing/account-worlds.ts';
import { goTo, saveExpected } from '#e2e/support/console.ts';
import { afterServices, clientUrl, startService } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';

const patient = { timeout: 120_000 };
const names = ['n1', 'n2', 'n3'];

/** Three servers with an R3 audit stream, and a service that requires it. */
async function setUp(page: Page) {
  const { accounts, system, audit } = auditedAccounts();
  if (system.kind !== 'password' || audit.kind !== 'password') throw new Error('these accounts have passwords');
  const world = await startWorld({ fill: false, websocket: false, accounts, names });
  afterServices(() => world.dispose());
  const { cluster } = world;
  const api = (what: string, body: object) => request(cluster.server('n1').clientPort, audit, `$JS.API.${what}`, body);
  const stream = { name: 'AUDIT', subjects: ['audit.>'], num_replicas: 3, deny_delete: true, deny_purge: true };
  await waitFor(async () => !('error' in ((await api('STREAM.CREATE.AUDIT', stream)) as object)), { what: 'AUDIT' });
  const service = await startService({
    urls: [clientUrl(cluster.server('n1'))],
    login: system,
    accounts: [audit],
    config: { audit: { policy: 'required' } },
  });
  await page.goto(service.address);
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'ok', patient);

  /** The different records of emergencies that the stream has. */
  async function emergencies() {
    const found = new Set<string>();
    for (let seq = 1; ; seq += 1) {
      const { message } = (await api('STREAM.MSG.GET.AUDIT', { seq }).catch(() => ({}))) as {
        message?: { data: string };
      };
      if (message === undefined) return [...found];
      const record = JSON.parse(atob(message.data)) as { action: string; phase: string; emergency?: true };
      if (record.emergency) found.add(`${record.action} ${record.phase}`);
    }
  }
  return { cluster, emergencies };
}

test('the audit stream is created again after all disks were lost, and records that', async ({ page }) => {
  test.setTimeout(400_000);
  const { cluster, emergencies } = await setUp(page);
  await goTo(page, 'expected');
  await saveExpected(page);
  for (const name of names) await cluster.kill(name);
  for (const name of names) cluster.wipe(name);
  await Promise.all(names.map((name) => cluster.start(name)));

  await goTo(page, 'overview?incident=clusterUnrecognised');
  await page.getByRole('button', { name: 'Rebuilt, or another cluster?' }).click(patient);
  await page.getByRole('radio', { name: 'The same cluster, rebuilt' }).check();
  await page.getByRole('button', { name: 'Confirm' }).click();
  await goTo(page, 'expected');
  await page.getByTestId('expected-row').getByRole('link', { name: 'Create again…' }).click(patient);
  await page.getByTestId('expected-details').getByRole('button', { name: 'Create again…' }).click();
  await page.getByRole('checkbox', { name: 'This is an emergency' }).check();
  await page.getByRole('button', { name: 'Create AUDIT' }).click(patient);
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);
  await expect.poll(emergencies, patient).toEqual(['streamCreate intent', 'streamCreate result']);
  await page.keyboard.press('Escape');
  await goTo(page, 'activity');
  await expect(page.getByText('emergency, recorded later')).toBeVisible();
});
