import type { Page } from '@playwright/test';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { request } from '#scripts/cluster/request.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openHealthy, pressEnter } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());

async function told(name: string): Promise<Readonly<Record<string, unknown>>> {
  const port = world.cluster.server(await world.cluster.waitForMetaLeader()).clientPort;
  const reply = (await request(port, world.cluster.logins.app, `$JS.API.STREAM.INFO.${name}`)) as {
    readonly config?: Readonly<Record<string, unknown>>;
    readonly error?: unknown;
  };
  expect(reply.error).toBeUndefined();
  return reply.config ?? {};
}

const check = (page: Page) => page.getByTestId('wizard-check');
// The wizard stays in the document, hidden, while the screen of what it created loads.
const outcome = (page: Page) => page.getByTestId('outcome').filter({ visible: true });
const field = (page: Page, name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });

test(
  'a stream is created by keyboard alone, and the server reports the entered configuration',
  { tag: ['@journey', '@quick'] },
  async ({ page }) => {
    await openHealthy(page, world, 'streams?account=APP');
    await page.getByRole('link', { name: 'New stream…' }).press('Enter');
    await expect(field(page, 'Name')).toBeFocused();
    await page.keyboard.type('KEYS');
    await expect(field(page, 'Replicas')).toHaveValue('3');

    // An invalid name and a missing unit: each error appears beside its field, and the summary links to it.
    await page.keyboard.type('.A');
    await page.keyboard.press('Tab');
    await page.keyboard.type('orders.>');
    await field(page, 'Maximum age').fill('30');
    await expect(check(page)).toHaveAttribute('data-errors', '2');
    await expect(page.getByText('Names cannot contain spaces', { exact: false }).first()).toBeVisible();
    await expect(page.getByText('Add a unit', { exact: false }).first()).toBeVisible();
    await page.getByRole('button', { name: /^Name Names cannot contain/ }).press('Enter');
    await expect(field(page, 'Name')).toBeFocused();
    await page.keyboard.press('End');
    await page.keyboard.press('Backspace');
    await page.keyboard.press('Backspace');
    await field(page, 'Subjects').fill('keys.a');
    await page.keyboard.press('Shift+Enter');
    await page.keyboard.type('keys.b.*');
    await field(page, 'Maximum age').fill('1 day 12 hours');
    await field(page, 'Maximum bytes').fill('10MiB');
    await expect(page.getByText('= 10.0 MiB · 10,485,760 B')).toBeVisible();
    await expect(check(page)).toHaveAttribute('data-errors', '0');
    await expect(page.getByTestId('wizard-placement')).toHaveAttribute('data-sure', '5');

    await page.getByRole('link', { name: 'Advanced' }).press('Enter');
    await page.keyboard.press('/');
    await page.keyboard.type('duplicate');
    await field(page, 'Duplicate window').fill('5m');
    await page.keyboard.press('Enter');
    await expect(page.locator('[data-field-name="maxAge"]')).toContainText(/1\sd\s12\sh/);
    await page.getByText('Export', { exact: true }).press('Enter');
    for (const form of ['JSON', 'Kubernetes', 'Terraform', 'Request']) {
      await page.getByRole('button', { name: form, exact: true }).press('Enter');
      await expect(page.getByTestId('wizard-export')).toContainText('KEYS');
    }
    await pressEnter(page.getByRole('button', { name: 'Create KEYS' }));
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
    expect(await told('KEYS')).toMatchObject({
      name: 'KEYS',
      subjects: ['keys.a', 'keys.b.*'],
      num_replicas: 3,
      max_age: 129_600_000_000_000,
      max_bytes: 10_485_760,
      duplicate_window: 300_000_000_000,
      retention: 'limits',
      storage: 'file',
    });
    await expect(page.getByTestId('stream-title')).toContainText('KEYS');
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified');

    // One field changes; all others are sent back unchanged.
    await page.getByRole('link', { name: 'Edit…' }).press('Enter');
    await expect(page.getByTestId('wizard-locked')).toContainText('KEYS');
    await expect(field(page, 'Name')).toHaveCount(0);
    await expect(outcome(page)).toHaveCount(0);
    await field(page, 'Maximum age').fill('1h');
    await page.getByRole('link', { name: '2 Review' }).press('Enter');
    const changes = page.getByTestId('wizard-differences').locator('tbody tr');
    await expect(changes).toHaveCount(1);
    // The stream is empty, so a lower limit deletes nothing and needs no typed confirmation.
    await expect(changes).toHaveAttribute('data-mark', 'free');
    await pressEnter(page.getByRole('button', { name: 'Apply to KEYS' }));
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
    expect(await told('KEYS')).toMatchObject({ max_age: 3_600_000_000_000, max_bytes: 10_485_760 });
  },
);

test(
  'a field that the servers reject is omitted, and the stream is then created',
  { tag: '@verify' },
  async ({ page }) => {
    await openHealthy(page, world, 'create/stream?account=APP&step=start');
    await page
      .getByLabel('JSON', { exact: true })
      .fill('{"Created": "2026-12-01T10:00:00Z", "name": "METERS", "subjects": ["meters.>"], "num_replicas": "3"}');
    await page.getByLabel('Send these fields anyway').check();
    await page.getByRole('button', { name: 'Use this configuration' }).click();
    await page.getByRole('link', { name: '2 Review' }).click();
    await page.getByRole('button', { name: 'Create METERS' }).click();
    await expect(outcome(page)).toHaveAttribute('data-state', 'failed', { timeout: 15_000 });
    // There is no stream to open.
    await expect(page.getByRole('link', { name: 'Open stream METERS' })).toHaveCount(0);
    await page.getByRole('button', { name: 'Omit these fields' }).click();
    await page.getByRole('button', { name: 'Review again' }).click();
    await page.getByRole('button', { name: 'Create METERS' }).click();
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
    expect(await told('METERS')).toMatchObject({ subjects: ['meters.>'], num_replicas: 3 });
  },
);

test('a stream is duplicated into another account', { tag: '@verify' }, async ({ page }) => {
  await openHealthy(page, world, 'create/stream?account=APP&step=essentials&from=ORDERS&fromAccount=ORDERS');
  await expect(field(page, 'Subjects')).not.toHaveValue('');
  await field(page, 'Name').fill('COPY');
  await page.getByRole('link', { name: '2 Review' }).click();
  // The second click of a double click on the link to the review lands here.
  const create = page.getByRole('button', { name: 'Create COPY' });
  await expect(create).not.toHaveAttribute('aria-disabled');
  await create.evaluate((button) => button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 })));
  await expect(page.getByTestId('wizard-send')).toHaveAttribute('data-phase', 'plan');
  await create.click();
  await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  expect(await told('COPY')).toMatchObject({ name: 'COPY' });
});

test(
  'buckets are created with their own forms, and the client library can use them',
  { tag: '@verify' },
  async ({ page }) => {
    await openHealthy(page, world, 'create/stream?account=APP&step=start');
    await page.getByRole('link', { name: 'Key-value bucket…' }).click();
    await field(page, 'Bucket name').fill('my keys');
    await expect(page.getByText('Enter a name that contains only letters', { exact: false }).first()).toBeVisible();
    await field(page, 'Bucket name').fill('made-here');
    await field(page, 'History').fill('65');
    await expect(check(page)).toHaveAttribute('data-errors', '1');
    await field(page, 'History').fill('5');
    await field(page, 'TTL').fill('1h');
    await expect(check(page)).toHaveAttribute('data-errors', '0');
    await expectCleanInBothThemes(page);
    await page.getByRole('link', { name: '2 Review' }).click();
    await expect(page.locator('[data-field-name="denyDelete"]')).not.toContainText('denyDelete');
    await page.getByRole('button', { name: 'Create KV_made-here' }).click();
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });

    await expect(page).toHaveURL(/\/kv\/APP\/made-here$/);

    await goTo(page, 'create/objects?account=APP');
    await field(page, 'Bucket name').fill('files');
    await page.getByRole('link', { name: '2 Review' }).click();
    await page.getByRole('button', { name: 'Create OBJ_files' }).click();
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });

    const connection = await connectAs(world.cluster, 'app');
    const jetstream = connection.jetstream();
    const keys = await jetstream.views.kv('made-here');
    for (const value of ['one', 'two', 'three']) await keys.put('a.key', value);
    // Any replica can serve a read and may lag slightly.
    await expect.poll(async () => (await keys.get('a.key'))?.string()).toBe('three');
    const status = await keys.status();
    expect([status.history, status.ttl, status.values]).toEqual([5, 3_600_000, 3]);
    const files = await jetstream.views.os('files');
    await askUntilAnswered('the file is stored', () =>
      files.putBlob({ name: 'a file' }, new TextEncoder().encode('of bytes')),
    );
    expect(new TextDecoder().decode((await files.getBlob('a file')) ?? undefined)).toBe('of bytes');
    await connection.close();
  },
);
