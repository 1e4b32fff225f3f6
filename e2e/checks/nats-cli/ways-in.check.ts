import { mkdirSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { operatorAccounts } from '#scripts/cluster/operator-accounts.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService } from '#scripts/service/process.ts';
import { run } from '#scripts/setup/run.ts';
import { prepareBareServers, type BareServer } from '#testing/bare-server.ts';
import { helmConfig } from '#testing/helm-config.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { collectErrors } from '#e2e/support/every-screen.ts';

interface Way {
  readonly title: string;
  readonly count: number;
  readonly start: (server: BareServer) => Promise<void>;
  /** The credentials in the selected context. */
  readonly context?: object;
  /** Conclave's user is not in the account of the streams, which has no authentication. */
  readonly isSystemOnly?: true;
  /** What the page about more access preselects. */
  readonly recipe?: string;
  readonly monitors?: true;
}

const { accounts: signed } = await operatorAccounts();
const byFlags =
  (...flags: readonly string[]) =>
  (server: BareServer) =>
    server.start(null, [...server.flags, ...flags]);
const byFile = (text: string) => (server: BareServer) => server.start(server.config(text));
const byHelm = (server: BareServer) => server.start(helmConfig(server.place));
const admin = { user: 'admin', password: 'of-the-admin' };

const ways: readonly Way[] = [
  {
    title: 'nats-server -js',
    count: 1,
    start: (one) =>
      one.start(
        null,
        one.flags.filter((flag) => !['-n', 'n1'].includes(flag)),
      ),
  },
  { title: 'the Helm chart', count: 3, start: byHelm },
  { title: 'the Helm chart with --monitor', count: 3, start: byHelm, monitors: true },
  {
    title: 'one shared user',
    recipe: 'One user',
    count: 3,
    start: byFlags('--user', admin.user, '--pass', admin.password),
    context: admin,
  },
  { title: 'a token', recipe: 'A token', count: 3, start: byFlags('--auth', 'a-token'), context: { token: 'a-token' } },
  {
    title: 'operator mode',
    recipe: 'Operator mode',
    count: 3,
    start: byFile(signed.text),
    context: { user_jwt: signed.logins.app.jwt, user_seed: signed.logins.app.seed },
  },
  {
    title: 'only a system user',
    count: 3,
    start: byFile(`accounts { "$SYS" { users: [ ${JSON.stringify(admin)} ] } }`),
    context: admin,
    isSystemOnly: true,
  },
];

const cleanUps: (() => Promise<unknown>)[] = [];

test.describe.configure({ mode: 'parallel' });
test.use({ actionTimeout: 20_000 });
test.afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** Starts the servers, and creates a stream with the CLI. Returns a home folder with a selected context. */
async function prepare({ count, start, context, isSystemOnly }: Way) {
  const servers = await prepareBareServers(newestLine, count, (stop) => cleanUps.push(stop));
  await Promise.all(servers.map(start));
  const home = makeTemporaryFolder();
  cleanUps.unshift(() => rm(home, { recursive: true, force: true }));
  const url = `nats://127.0.0.1:${String(servers[0].place.ports.client)}`;
  const saved = join(home, 'nats/context/own.json');
  mkdirSync(join(home, 'nats/context'), { recursive: true });
  writeFileSync(join(home, 'nats/context.txt'), 'own');
  writeFileSync(saved, JSON.stringify({ url, ...context }));
  const { path } = await ensureNatsCli();
  const target = isSystemOnly ? ['--no-context', '--server', url] : ['--context', saved];
  const nats = (line: string) =>
    expect.poll(() => run(path, [...target, ...line.split(' ')]), { timeout: 30_000 }).toMatchObject({ code: 0 });
  await nats(`stream add ORDERS --subjects orders.> --replicas ${String(count)} --defaults`);
  await nats('consumer add ORDERS billing --pull --defaults');
  await nats('publish orders.new order --count 25');
  return { servers, home };
}

async function openStreams(page: Page) {
  await page
    .getByRole('navigation')
    .getByRole('link', { name: /^Streams/ })
    .first()
    .click();
  await page.getByTestId('stream-row').filter({ hasText: 'ORDERS' }).waitFor();
}

async function createAndStepDown(page: Page, { count, isSystemOnly }: Way) {
  await page.getByRole('link', { name: 'New stream…' }).first().click();
  await page.getByLabel('Name', { exact: true }).fill('FIRST');
  await page.getByRole('link', { name: '2 Review' }).click();
  if (isSystemOnly) await page.getByRole('button', { name: 'Connect to $G without credentials' }).click();
  await page.getByRole('button', { name: 'Create FIRST' }).click();
  await expect(page.getByTestId('stream-title')).toHaveAttribute('data-leader', /./);
  if (count === 1) return;
  await chooseAction(page, 'Step down leader…');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Step down n\d/ })
    .click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  await page.keyboard.press('Escape');
}

for (const way of ways) {
  test(`${way.title}: one command shows the streams, and they can be changed`, async ({ page }) => {
    const { servers, home } = await prepare(way);
    const errors = await collectErrors(page);
    const ports = servers.map(({ place }) => `127.0.0.1:${String(place.ports.monitor)}`).join();
    const service = await launchService(
      ['--port', '0', ...(way.monitors ? ['--context', 'own', '--monitor', ports] : [])],
      { env: { XDG_CONFIG_HOME: home, XDG_STATE_HOME: home } },
    );
    cleanUps.push(() => service.stop());
    await page.goto(service.oneTimeAddress);
    await openStreams(page);
    await createAndStepDown(page, way);
    await page
      .getByRole('navigation')
      .getByRole('link', { name: /^Overview/ })
      .first()
      .click();
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'ok');
    await expect(page.getByTestId('coverage')).toHaveCount(way.isSystemOnly ? 0 : 1);
    expect(errors).toEqual([]);
    if (way.isSystemOnly) return;
    await page.getByRole('link', { name: 'Get more access' }).click();
    await expect(page.getByRole('button', { pressed: true })).toHaveAccessibleName(way.recipe ?? 'No authentication');
  });
}
