import type { Page } from '@playwright/test';
import { expectKept, expectTold, logIn, logInWithCreds, problem } from './pages/connect-screen.ts';
import { openUserMenu } from './support/console.ts';
import { createOperatorMode, type Operator } from './support/operator.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World, type WorldOptions } from './support/world.ts';

/** One server is enough to test authentication. */
const startOne = (options: WorldOptions = {}) =>
  startWorld({ build: 'production', fill: false, names: ['n1'], ...options });
const wsUrlOf = ({ cluster }: World) => cluster.servers[0]!.wsUrl;

const open = async (page: Page, url: string) => {
  await page.goto(url);
  await expect(page.getByLabel('Servers')).toBeVisible();
};

test.describe('passwords', () => {
  let world: World;
  test.beforeAll(async () => {
    // Setup waits for a meta group, which a single server does not have.
    world = await startOne({ names: ['n1', 'n2', 'n3'] });
  });
  test.afterAll(() => world.dispose());

  test('signing in as a system account user opens the overview', async ({ page }) => {
    await open(page, world.url);
    await logIn(page, wsUrlOf(world), world.cluster.logins.admin.user, world.cluster.logins.admin.password);
    await expect(page.getByTestId('overview-sentence')).toBeVisible();
  });

  test('a wrong password is reported, and the input is kept', async ({ page }) => {
    await open(page, world.url);
    await logIn(page, wsUrlOf(world), 'admin', 'not-the-password');
    await expect(problem(page, 'wrongPassword')).toBeVisible();
    await expect(page.getByLabel('Servers')).toHaveValue(wsUrlOf(world));
    await expect(page.getByLabel('User', { exact: true })).toHaveValue('admin');
    await expect(page.getByLabel('Password')).toHaveValue('not-the-password');
    expect(page.url()).not.toContain('not-the-password');
    await expect(problem(page, 'wrongPassword')).not.toContainText('not-the-password');
  });

  test('a rejected origin is reported with the origin to allow', async ({ page }) => {
    // The same page under a host name that the server does not allow.
    const url = world.url.replace('127.0.0.1', 'localhost');
    await open(page, url);
    await logIn(page, wsUrlOf(world), 'admin', 'x');
    await expect(problem(page, 'unreachable')).toContainText('allowed_origins');
    await expect(problem(page, 'unreachable')).toContainText(url);
  });
});

test.describe('credentials files', () => {
  let operator: Operator;
  let world: World;
  test.beforeAll(async () => {
    operator = await createOperatorMode();
    world = await startOne({ accounts: operator.accounts });
  });
  test.afterAll(() => world.dispose());
  const secondsFromNow = (seconds: number) => Math.floor(Date.now() / 1000) + seconds;

  test(
    'a system account user opens the overview, and expiry during the session is reported',
    { tag: '@verify' },
    async ({ page }) => {
      await open(page, world.url);
      await logInWithCreds(page, wsUrlOf(world), await operator.creds('system', secondsFromNow(15)));
      await expect(page.getByTestId('overview-sentence')).toBeVisible({ timeout: 15_000 });
      await expect(page.getByRole('alert')).toContainText('Authentication failed', { timeout: 30_000 });
      await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'unknown');
    },
  );

  test('expired credentials are reported, and valid ones then open the overview', async ({ page }) => {
    await open(page, world.url);
    const creds = await operator.creds('system', secondsFromNow(-60));
    await logInWithCreds(page, wsUrlOf(world), creds);
    await expectTold(page, 'expiredCredentials');
    await expectKept(page, wsUrlOf(world), creds);
    await logInWithCreds(page, wsUrlOf(world), await operator.creds('system'));
    await expect(page.getByTestId('overview-sentence')).toBeVisible({ timeout: 15_000 });
    // The servers identify the user and account by key, but the page shows their names.
    await openUserMenu(page);
    await expect(page.getByText('ada · SYS')).toHaveAttribute('title', /^U[A-Z2-7]{55} · A[A-Z2-7]{55}$/);
    await page.keyboard.press('Escape');
  });

  test('an account at its connection limit is reported', async ({ page }) => {
    await open(page, world.url);
    const creds = await operator.creds('full');
    await logInWithCreds(page, wsUrlOf(world), creds);
    await expectTold(page, 'connectionLimit');
    await expectKept(page, wsUrlOf(world), creds);
  });
});
