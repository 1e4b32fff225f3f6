import type { Page } from '@playwright/test';
import { askApp, createStream } from '#testing/account-api.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openDemo, pressEnter } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const minute = 60_000_000_000;

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
});
test.afterAll(() => world.dispose());

const field = (page: Page, name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });
const review = (page: Page) => page.getByRole('link', { name: '2 Review' }).click();

async function told(name: string): Promise<Readonly<Record<string, unknown>>> {
  const { config } = await askApp(world.cluster, `STREAM.INFO.${name}`);
  return config as Readonly<Record<string, unknown>>;
}

/** Updates the stream as a colleague would with the `nats` CLI: the full configuration with some fields changed. */
async function changeElsewhere(name: string, change: Readonly<Record<string, unknown>>) {
  await askApp(world.cluster, `STREAM.UPDATE.${name}`, { ...(await told(name)), ...change });
}

test('an edit keeps concurrent changes and asks which value to use in a conflict', async ({ page }) => {
  await createStream(world.cluster, { name: 'SHARED', subjects: ['shared.a'], num_replicas: 3, max_age: 60 * minute });
  await openDemo(page, world);
  await goTo(page, 'streams/APP/SHARED/edit');
  await field(page, 'Maximum age').fill('3h');
  await changeElsewhere('SHARED', { subjects: ['shared.a', 'shared.b'] });
  await review(page);
  await expect(page.getByTestId('wizard-meanwhile').locator('tbody tr')).toHaveText(/Subjects.*shared\.a, shared\.b/);
  await expect(page.getByTestId('wizard-differences').locator('tbody tr')).toHaveText(/Maximum age.*3 h/);

  // Changes during the review count too: nothing can be sent until the conflict is resolved.
  await changeElsewhere('SHARED', { max_age: 120 * minute, max_msgs: 1000 });
  const conflicts = page.getByTestId('wizard-conflicts').locator('tbody tr');
  await expect(conflicts).toHaveText(/Maximum age.*1 h.*2 h.*3 h/);
  await expect(page.getByTestId('wizard-send')).toHaveCount(0);
  await expectCleanInBothThemes(page);
  await conflicts.getByRole('button', { name: 'Use my change' }).click();
  await expect(page.getByTestId('wizard-differences').locator('tbody tr')).toHaveText(/Maximum age.*2 h.*3 h/);
  await pressEnter(page.getByRole('button', { name: 'Apply to SHARED' }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  expect(await told('SHARED')).toMatchObject({
    subjects: ['shared.a', 'shared.b'],
    max_age: 180 * minute,
    max_msgs: 1000,
  });

  // The next edit starts from the applied configuration.
  await page.getByRole('link', { name: '1 Essentials' }).click();
  await field(page, 'Description').fill('shared');
  await review(page);
  await expect(page.getByTestId('wizard-differences').locator('tbody tr')).toHaveText(/Description.*shared/);
  await expect(page.getByTestId('wizard-meanwhile')).toHaveCount(0);
});

test('a draft saved by the first release is offered field by field instead of being applied', async ({ page }) => {
  await createStream(world.cluster, { name: 'OLD', subjects: ['old.a'], num_replicas: 3, description: 'new words' });
  await openDemo(page, world);
  await page.evaluate(() => {
    const drafts = { name: 'OLD', description: 'old words', subjects: 'old.a', replicas: '3', maxAge: '1h' };
    const kept = { at: Date.UTC(2026, 0, 2, 3, 4, 5), drafts, beside: [] };
    sessionStorage.setItem('conclave.draft.edit\nC1\n\nAPP\nOLD', JSON.stringify(kept));
  });
  await goTo(page, 'streams/APP/OLD/edit');
  const old = page.getByTestId('wizard-old-draft').locator('tbody tr');
  await expect(old).toHaveText([/Description.*new words.*old words/, /Maximum age.*none.*1 h/]);
  await expect(field(page, 'Maximum age')).toHaveValue('');
  await expectCleanInBothThemes(page);
  await old.getByLabel('Maximum age').check();
  await page.getByRole('button', { name: 'Use selected fields' }).click();
  await expect(old).toHaveCount(0);
  await expect(field(page, 'Maximum age')).toHaveValue('1h');
  await expect(field(page, 'Description')).toHaveValue('new words');
});

test('sealing keeps changes made elsewhere during the review', async ({ page }) => {
  await createStream(world.cluster, { name: 'SEALED', subjects: ['sealed.a'], num_replicas: 3 });
  await openDemo(page, world);
  await goTo(page, 'streams/APP/SEALED');
  await chooseAction(page, 'Seal…');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('heading', { name: 'Seal stream: SEALED' })).toBeVisible();
  await expect(dialog).toContainText('"sealed.a"');
  await changeElsewhere('SEALED', { subjects: ['sealed.a', 'sealed.b'] });
  // The list of changes may show it first. The confirmation is cleared when the request follows.
  await dialog.getByText('Request and CLI command').press('Enter');
  await expect(dialog.getByLabel(/request/i).filter({ hasText: '"sealed.b"' })).toBeVisible();
  await dialog.getByLabel('Confirmation').fill('SEALED');
  await pressEnter(dialog.getByRole('button', { name: 'Seal SEALED' }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  expect(await told('SEALED')).toMatchObject({ subjects: ['sealed.a', 'sealed.b'], sealed: true });
});

test('concurrent edits of a consumer are merged too', async ({ page }) => {
  await createStream(world.cluster, { name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  const config = { durable_name: 'W', name: 'W', ack_policy: 'explicit', max_deliver: 3 };
  const change = (part: object) =>
    askApp(world.cluster, 'CONSUMER.CREATE.JOBS.W', { stream_name: 'JOBS', config: { ...config, ...part } });
  await change({});
  await openDemo(page, world);
  await goTo(page, 'streams/APP/JOBS/consumers/W/edit');
  await field(page, 'Maximum deliveries').fill('9');
  await change({ max_deliver: 5, description: 'theirs' });
  await review(page);
  const conflict = page.getByTestId('wizard-conflicts').locator('tbody tr');
  await expect(conflict).toHaveText(/Maximum deliveries.*3.*5.*9/);
  await conflict.getByRole('button', { name: 'Keep current value' }).click();
  await expect(page.getByText('No changes yet.')).toBeVisible();
  await page.getByRole('button', { name: 'Restore previous input' }).click();
  await conflict.getByRole('button', { name: 'Use my change' }).click();
  await pressEnter(page.getByRole('button', { name: 'Apply to W' }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  const told = await askApp(world.cluster, 'CONSUMER.INFO.JOBS.W');
  expect(told['config']).toMatchObject({ max_deliver: 9, description: 'theirs' });
});
