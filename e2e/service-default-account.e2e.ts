import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, waitForOverview } from './support/console.ts';
import { addressFor } from './support/people.ts';
import { startService } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const admin = { kind: 'password', user: 'admin', password: 'of-the-system-account' } as const;
const app = { user: 'app', password: 'of-the-default-account' };
const open = `accounts { "$SYS" { users: [ { user: admin, password: "${admin.password}" } ] } }\n`;
const closed = `${open}authorization { users: [ { user: app, password: "${app.password}" } ] }\n`;
const stream = 'streams/%24G/FIRST';
const patient = { timeout: 60_000 };

let world: World;
test.beforeEach(async () => {
  const accounts = { text: open, logins: { admin } } as unknown as Accounts;
  world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false, accounts });
  await world.cluster.waitUntilHealthy();
});
test.afterEach(() => world.dispose());

const button = (scope: Page | Locator, name: string | RegExp) => scope.getByRole('button', { name });
const connect = (scope: Page | Locator) => button(scope, 'Connect to $G without credentials');

async function restartServersWith(accounts: string) {
  const { cluster } = world;
  writeFileSync(join(cluster.dir, 'accounts.conf'), accounts);
  await Promise.all(cluster.servers.map(({ name }) => cluster.restart(name)));
  await cluster.waitUntilHealthy();
}

async function reviewFirstStream(page: Page) {
  await goTo(page, 'streams');
  await page.getByRole('link', { name: 'New stream…' }).first().click();
  await page.getByLabel('Name', { exact: true }).fill('FIRST');
  await page.getByRole('link', { name: '2 Review' }).click();
  await expect(connect(page)).toBeVisible();
  await expect(page.getByTestId('wizard-send')).not.toContainText(/import/i);
}

async function create(page: Page) {
  await button(page, 'Create FIRST').click();
  await expect(page.getByTestId('stream-title')).toHaveAttribute('data-leader', /^n\d$/);
}

async function openStepDown(page: Page) {
  await goTo(page, stream);
  await chooseAction(page, 'Step down leader…');
}

async function stepDown(page: Page) {
  const dialog = page.getByRole('dialog');
  await button(dialog, /^Step down n\d/).click();
  await expect(dialog.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  await page.keyboard.press('Escape');
}

async function disconnect(page: Page) {
  await goTo(page, 'access');
  await button(page, 'Disconnect $G').click();
  await expect(connect(page)).toBeVisible();
}

test.describe('a new cluster with only a system user', { tag: '@verify' }, () => {
  test.use({ actionTimeout: 20_000 });

  test('the service connects to $G within the task, and remembers that until a disconnect', async ({ page }) => {
    const service = await startService(world.serviceOptions('admin'));
    const visit = async (address: string) => {
      await page.goto('about:blank');
      await page.goto(address);
      await waitForOverview(page);
    };
    const restart = async (meanwhile?: () => Promise<void>) => {
      await page.goto('about:blank');
      await service.stop();
      await meanwhile?.();
      await service.start();
      await visit(service.address);
    };
    await visit(service.address);
    await reviewFirstStream(page);
    await connect(page).click();
    await create(page);

    await restart();
    await openStepDown(page);
    await stepDown(page);

    await restart(() => restartServersWith(closed));
    await goTo(page, 'access');
    await expect(page.getByTestId('account-access')).toContainText('keeps trying');
    await restartServersWith(open);
    await expect(page.getByTestId('account-access')).toHaveAttribute('data-route', 'connection', patient);

    await disconnect(page);
    await restart();
    await openStepDown(page);
    await expect(connect(page)).toBeVisible();
    await expectCleanInBothThemes(page);
    await connect(page).click();
    await stepDown(page);

    await disconnect(page);
    await page.context().clearCookies();
    await visit(await addressFor(service, 'operator'));
    await openStepDown(page);
    await expect(page.getByRole('dialog')).toContainText('Ask an administrator');
    await expect(connect(page)).toHaveCount(0);
  });

  test('if the servers refuse, the wizard asks for credentials, which are not stored', async ({ page }) => {
    await restartServersWith(closed);
    const service = await startService(world.serviceOptions('admin'));
    await page.goto(service.address);
    await waitForOverview(page);
    await reviewFirstStream(page);
    await connect(page).click();
    const form = page.getByRole('form', { name: 'Sign in to $G' });
    await expect(form.getByRole('alert')).toContainText('refused the connection without credentials');
    await expectCleanInBothThemes(page);
    await form.getByLabel('User', { exact: true }).fill(app.user);
    await form.getByLabel('Password').fill(app.password);
    await page.keyboard.press('Enter');
    await create(page);
    await service.stop();
    const files = readdirSync(service.stateFolder, { recursive: true, withFileTypes: true }).filter((one) =>
      one.isFile(),
    );
    expect(files.filter(({ parentPath, name }) => readFileSync(join(parentPath, name)).includes(app.password))).toEqual(
      [],
    );
  });
});
