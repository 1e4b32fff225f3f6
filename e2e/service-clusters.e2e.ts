import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { browserKeyHeader } from '#domain/session/access/sign-in.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, pressEnter, waitForOverview } from './support/console.ts';
import { exportFile, type ExportedTable } from './support/export.ts';
import { namesakeService, startNamesakes, type Label, type Namesakes } from './support/namesake-service.ts';
import { ask } from './support/service-client.ts';
import { expect, test } from './support/test.ts';

const patient = { timeout: 60_000 };

let clusters: Namesakes;
let receiver: Awaited<ReturnType<typeof startReceiver>>;
let service: Awaited<ReturnType<typeof namesakeService>>;

test.beforeAll(async () => {
  clusters = await startNamesakes();
});
test.afterAll(() => clusters.dispose());
test.beforeEach(async () => {
  receiver = await startReceiver();
  service = await namesakeService(clusters, receiver.url);
});
test.afterEach(async () => {
  await service.dispose();
  await receiver.close();
});

const switchOf = (page: Page) => page.getByRole('button', { name: /^Switch cluster/ });
const linkTo = (page: Page, label: Label) =>
  page.getByRole('navigation', { name: 'Clusters' }).getByRole('link', { name: new RegExp(`^${label} `) });
const nameField = (page: Page) => page.getByTestId('wizard-step').getByLabel('Name', { exact: true });
const changes = (page: Page) => page.getByTestId('change-row');
const newStream = 'create/stream?account=APP&step=essentials';

async function switchTo(page: Page, label: Label) {
  await switchOf(page).click();
  await linkTo(page, label).click();
  await expect(switchOf(page)).toContainText(`${label} (C1)`, patient);
}

async function exportedStreams(page: Page) {
  await expect(page.getByTestId('stream-row')).toHaveCount(1, patient);
  const { name, text } = await exportFile(page, 'JSON');
  return [name.slice(0, 3), (JSON.parse(text) as ExportedTable).rows[0]?.['messages']];
}

test('two clusters of one name share no rows, actions, audit log or drafts, in any order', async ({ page }) => {
  await service.serve('eu');
  await page.goto(service.address);
  await waitForOverview(page);
  await expect(switchOf(page)).toHaveCount(0);
  await goTo(page, 'meta');
  const leaders = () => Promise.all([clusters.eu.waitForMetaLeader(), clusters.us.waitForMetaLeader()]);
  const [euBefore] = await leaders();
  await pressEnter(page.getByRole('button', { name: 'Step down…' }));
  await pressEnter(page.getByRole('dialog').getByRole('button', { name: `Step down ${euBefore}` }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);
  await page.keyboard.press('Escape');
  await goTo(page, newStream);
  await nameField(page).fill('FOR-EU');

  // The page at "/" stays with its cluster, although another is now named first.
  await service.serve('us', 'eu');
  await expect(page).toHaveURL(`${service.url}/clusters/eu/#/c/C1/${newStream}`, patient);
  await expect(nameField(page)).toHaveValue('FOR-EU', patient);
  await expect(page).toHaveTitle(/\beu · /);
  await expect(switchOf(page).getByTestId('cluster-label')).toHaveCount(0);
  await switchTo(page, 'us');
  await expect(switchOf(page).getByTestId('cluster-label')).toHaveText('Production');
  await goTo(page, newStream);
  await expect(nameField(page)).toHaveValue('');
  await goTo(page, 'streams');
  await expect.poll(() => exportedStreams(page)).toEqual(['us-', 2]);
  await switchTo(page, 'eu');
  await expect(page).toHaveURL(`${service.url}/clusters/eu/#/c/C1/streams`);
  await expect.poll(() => exportedStreams(page)).toEqual(['eu-', 1]);

  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('us (');
  await expect(page.getByRole('dialog').getByRole('option')).toHaveText([/us \(C1\)cluster/]);
  await page.keyboard.press('Enter');
  await expect(switchOf(page)).toContainText('us (C1)');
  await goTo(page, 'streams/APP/ORDERS');
  await chooseAction(page, 'Step down leader…');
  await expect(page.getByTestId('dialog-subject')).toHaveText('us');
  await expect(page.getByTestId('plan-place')).toHaveText('Account APP in C1');
  await expect(page.getByRole('dialog').getByTestId('cluster-label')).toHaveText('Production');
  await pressEnter(page.getByRole('dialog').getByRole('button', { name: /^Step down n/ }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);
  await page.keyboard.press('Escape');

  await service.serve('eu', 'us');
  for (const [label, command] of [
    ['eu', 'metaStepDown'],
    ['us', 'streamStepDown'],
  ] as const) {
    await page.goto(`${service.url}/clusters/${label}#/c/C1/activity`);
    await expect(changes(page)).toHaveCount(1, patient);
    await expect(changes(page)).toHaveAttribute('data-command', command);
  }
});

test('a cluster that is down holds up no other, and one that is gone says so', { tag: '@verify' }, async ({ page }) => {
  await service.serve('down', 'us');
  await page.goto(service.address);
  await expect(page.getByTestId('service-screen')).toHaveAttribute('data-state', 'notConnected');
  await expect(linkTo(page, 'down')).toContainText('Not connected');
  await linkTo(page, 'us').click();
  await waitForOverview(page);
  await expect(switchOf(page)).toContainText('down: Not connected');
  expect(service.output()).toMatch(/^\S+ INFO \[us\] Connected to n\d/m);
  expect(service.output()).toMatch(/^\S+ ERROR \[down\] .*Trying again/m);

  await switchOf(page).press('Enter');
  await expect(linkTo(page, 'us')).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await expect(linkTo(page, 'down')).toBeFocused();
  await expect(linkTo(page, 'us')).toHaveAttribute('data-state', 'ok', patient);
  await expectCleanInBothThemes(page);
  await service.stop();
  await expect(linkTo(page, 'us')).toHaveAttribute('data-state', 'unknown');
  await expect(switchOf(page)).toContainText('Others: unknown');

  await service.serve('eu');
  await expect(page.getByTestId('service-screen')).toContainText('This service has no cluster “us”', patient);
  await page.reload();
  await expect(page.getByTestId('service-screen')).toHaveAttribute('data-state', 'clusterGone');
  expect((await ask(service, 'GET', '/clusters/us/wall.html')).status).toBe(200);
  await page.getByRole('link', { name: 'Show the available clusters' }).click();
  await waitForOverview(page);
  // At "/" too, a page does not continue on another cluster.
  await service.serve('us');
  await expect(page.getByTestId('service-screen')).toContainText('This service has no cluster “eu”', patient);
  expect((await ask(service, 'GET', '/clusters', { origin: service.url })).status).toBe(401);
});

test('a backup can be fetched only from its own cluster', async ({ page }) => {
  await service.serve('eu', 'us');
  await page.goto(service.address.replace('/#', '/clusters/us/#'));
  await waitForOverview(page);
  await expect.poll(service.output, patient).toContain('[us] Signed in to the account APP.');
  await goTo(page, 'streams/APP/ORDERS');
  await chooseAction(page, 'Back up…');
  const saving = page.waitForEvent('download');
  await pressEnter(page.getByRole('button', { name: 'Back up', exact: true }));
  const backup = await saving;
  expect(backup.suggestedFilename()).toMatch(/^us-ORDERS-/);
  expect(await readFile(await backup.path(), 'latin1')).toMatch(/"messages": ?2\b/);
  const statusOf = (address: string) =>
    page.evaluate(
      async ({ url, header }) => {
        const headers = { [header]: localStorage.getItem('conclave.browser-key') ?? '' };
        return (await fetch(url, { headers })).status;
      },
      { url: address, header: browserKeyHeader },
    );
  expect(await statusOf(backup.url())).toBe(200);
  expect(await statusOf(backup.url().replace('/us/', '/eu/'))).toBe(404);
});
