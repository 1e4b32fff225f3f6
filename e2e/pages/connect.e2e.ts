import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { leaveBy, waitForOverview } from '#e2e/support/console.ts';
import { createOperatorMode } from '#e2e/support/operator.ts';
import { scriptedLogin } from '#e2e/support/scripted.ts';
import { expectKept, expectTold, logIn, logInWithCreds, problem } from './connect-screen.ts';
import { expect, test } from './test.ts';

const { user, password } = scriptedLogin;

test('a closed port and a TLS URL for a plain port both show the likely causes', async ({ page, start }) => {
  const gone = await start();
  await gone.dispose();
  const [closed = ''] = gone.server.urls;
  const world = await start(demoCluster(), { build: 'production', wsOrigins: [closed, 'wss://127.0.0.1:*'] });
  await page.goto(world.url);
  await logIn(page, closed, user, password);
  await expect(problem(page, 'unreachable')).toContainText(closed);
  await expect(problem(page, 'unreachable')).toContainText(world.url);
  await logIn(page, world.server.urls[0]!.replace('ws:', 'wss:'), user, password);
  await expect(problem(page, 'unreachable')).toContainText('wss://', { timeout: 15_000 });
});

test('a cluster has its label only at the addresses that are listed for it', async ({ page, start }) => {
  const other = await start(demoCluster());
  const world = await start(demoCluster(), { build: 'production', wsOrigins: other.server.urls });
  const config = {
    servers: [{ name: 'C1', urls: world.server.urls }],
    labels: [{ cluster: 'C1', text: 'Production' }],
  };
  await page.route('**/config.json', (route) => route.fulfill({ json: config }));
  await page.goto(world.url);
  const label = page.getByTestId('cluster-label').filter({ visible: true });
  await logIn(page, world.server.urls[0]!, user, password);
  await expect(label).toHaveText('Production');
  await leaveBy(page, 'Disconnect');
  await logIn(page, other.server.urls[0]!, user, password);
  await waitForOverview(page);
  await expect(label).toHaveCount(0);
});

test('a URL blocked by the Content Security Policy is reported as blocked', async ({ page, start }) => {
  const foreign = await start();
  const world = await start(demoCluster(), { build: 'production' });
  await page.goto(world.url);
  await logIn(page, foreign.server.urls[0]!, user, password);
  await expect(problem(page, 'blockedByPolicy')).toBeVisible();
  expect(foreign.server.bytesOut()).toBe(0);
});

test('a user whose account has no JetStream is told so', async ({ page, start }) => {
  const world = await start(demoCluster(), { build: 'production', account: 'ORDERS' });
  world.server.switches.noResponders = ['$SYS.REQ.SERVER.>', '$SYS.REQ.ACCOUNT.>', '$JS.API.>'];
  await page.goto(world.url);
  await logIn(page, world.server.urls[0]!, user, password);
  await expect(problem(page, 'notSystemAccount')).toBeVisible({ timeout: 15_000 });
});

test('servers without JetStream are reported, with the configuration that enables it', async ({ page, start }) => {
  const world = await start({ ...demoCluster(), jetstream: false }, { build: 'production' });
  await page.goto(world.url);
  await logIn(page, world.server.urls[0]!, user, password);
  await expectTold(page, 'jetstreamDisabled');
  await expect(problem(page, 'jetstreamDisabled')).toContainText('store_dir');
  await expect(page.getByLabel('Password')).toHaveValue(password);
});

test('invalid credentials are rejected with a reason before anything is sent', async ({ page, start }) => {
  const { server, url } = await start(demoCluster(), { build: 'production' });
  const [address = ''] = server.urls;
  await page.goto(url);
  await page.getByLabel('Servers').fill(address);
  await page.getByLabel('Sign in with').selectOption({ label: 'NKey seed' });
  await page.getByLabel('User seed').fill('SUNOTASEED');
  await page.getByRole('button', { name: 'Connect' }).click();
  await expect(problem(page, 'badCredentials')).toBeVisible();
  await expect(page.getByLabel('User seed')).toHaveValue('SUNOTASEED');

  const whole = await (await createOperatorMode()).creds('system');
  // Only the client library detects a wrong checksum.
  const broken = whole.replace(/(\nSU\w+)\w{4}\n/, '$1AAAA\n');
  await logInWithCreds(page, address, broken);
  await expectTold(page, 'badCredentials');
  await expect(page.getByText(/^User ada in account A\w{55}$/)).toBeVisible();
  await expectKept(page, address, broken);

  const field = page.getByLabel('Credentials', { exact: true });
  const connect = page.getByRole('button', { name: 'Connect' });
  for (const [text, words] of [
    [whole.slice(0, whole.indexOf('BEGIN USER')), 'The seed (the line that starts with SU) is missing'],
    ['no credentials', 'No credentials found'],
    [JSON.stringify({ creds: '/home/ada/sys.creds' }), 'keeps its credentials in /home/ada/sys.creds'],
  ] as const) {
    await field.fill(text);
    await expect(page.getByText(words)).toBeVisible();
    await expect(connect).toHaveAttribute('aria-disabled', 'true');
  }
  await page.getByLabel('Credentials file').setInputFiles({
    name: 'ada.creds',
    mimeType: 'text/plain',
    buffer: Buffer.alloc(100_000),
  });
  await expect(page.getByText('This is larger than 64.0 KiB')).toBeVisible();
  await expect(field).toHaveValue('');
  expect(server.bytesOut()).toBe(0);
});
