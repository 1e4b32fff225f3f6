import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { startScriptedServer, type ScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, leaveBy, openUserMenu, serverRow, waitForHealthy, waitForOverview } from './support/console.ts';
import { scriptedLogin } from './support/scripted.ts';
import { startService, type TestService } from './support/service.ts';
import { test as base, expect } from './support/test.ts';

const test = base.extend<{ server: ScriptedServer; service: TestService }>({
  server: async ({}, use) => {
    const server = await startScriptedServer({ cluster: demoCluster(), login: scriptedLogin });
    await use(server);
    await server.close();
  },
  service: async ({ server }, use) => use(await startService({ urls: server.urls, login: scriptedLogin })),
});

/** For waits that include the pauses between attempts to connect. */
const reconnected = { timeout: 60_000 };

const screen = (page: Page) => page.getByTestId('service-screen');
const banner = (page: Page, title: string | RegExp) => page.getByRole('alert').filter({ hasText: title }).locator('..');
const freshness = (page: Page) => page.locator('p[data-as-of]').first();
const nameField = (page: Page) => page.getByTestId('wizard-step').getByLabel('Name', { exact: true });
const lost = 'The Conclave service is not responding';
const notConnected = 'The Conclave service is not connected to the cluster';

async function expectScreen(page: Page, state: string) {
  await expect(screen(page)).toHaveAttribute('data-state', state, reconnected);
  await expect(screen(page)).toBeVisible();
}

async function expectLive(page: Page) {
  await expect(freshness(page)).toHaveAttribute('data-state', 'live', reconnected);
}

async function open(page: Page, { address }: TestService) {
  await page.goto(address);
  await waitForHealthy(page);
}

async function openAt(beside: Page, { url }: TestService, path: string): Promise<Page> {
  const page = await beside.context().newPage();
  await page.goto(`${url}/#/c/C1/${path}`);
  return page;
}

test('a browser signs in with a one-time address, and signing out empties all its tabs', async ({
  page,
  context,
  service,
}) => {
  const place = `${service.url}/#/c/C1/servers?view=report`;
  const wall = await context.newPage();
  await wall.goto(`${service.url}/wall.html#/c/C1/servers`);
  await expectScreen(wall, 'notSignedIn');
  await page.goto(place);
  await expectScreen(page, 'notSignedIn');
  await expect(screen(page).getByRole('group')).toHaveText('conclave open');
  await expectCleanInBothThemes(page);

  await page.goto(service.oneTimeAddress);
  await expectLive(page);
  await expect(page).toHaveURL(place);
  await openUserMenu(page);
  await expect(page.getByText('Through the Conclave service')).toBeVisible();
  await page.keyboard.press('Escape');
  await expectLive(wall);

  await leaveBy(page, 'Sign out');
  await expectScreen(page, 'signedOut');
  await expectScreen(wall, 'ended');
  await expect(page).toHaveTitle('Conclave');

  await page.goto(service.oneTimeAddress);
  await expectScreen(page, 'codeRejected');
  await expect(page).toHaveURL(place);
});

test(
  'a normal start shows no screen of the service, and #/connect leads to the overview',
  { tag: '@verify' },
  async ({ page, service }) => {
    await page.addInitScript(() => {
      new MutationObserver(() => {
        const state = document.querySelector<HTMLElement>('[data-testid="service-screen"]')?.dataset['state'];
        // A busy machine may take so long that the service counts as not responding.
        if (state !== undefined && state !== 'lost') sessionStorage.setItem('screen', state);
      }).observe(document, { childList: true, subtree: true });
    });
    await open(page, service);
    await page.goto(`${service.url}/#/connect`);
    await expect(page).toHaveURL(`${service.url}/#/c/C1/overview`);
    await waitForOverview(page);
    expect(await page.evaluate(() => sessionStorage.getItem('screen'))).toBeNull();
  },
);

test(
  'a frozen service leaves nothing green, and the page continues when it thaws',
  { tag: '@verify' },
  async ({ page, service }) => {
    await open(page, service);
    const [lag, impact] = [await openAt(page, service, 'lag'), await openAt(page, service, 'what-if?servers=n2')];
    await expect(lag.getByTestId('lag-sentence')).toHaveAttribute('data-state', 'ok');
    await expect(impact.getByTestId('what-if')).toBeVisible();
    void service.stop('SIGSTOP');
    await expect(lag.getByTestId('lag-sentence')).toHaveAttribute('data-state', 'unknown');
    await expect(impact.getByText('cannot be calculated without current data')).toHaveCount(2);
    for (const one of [page, lag, impact]) await expect(one.locator('[data-mark="ok"]')).toHaveCount(0);
    await expect(banner(page, lost)).toContainText(/Showing data from \d+\ss ago/);
    await expect(serverRow(page, 'n1')).toHaveAttribute('data-state', 'unknown');
    await expect(page.getByText(/worker/i)).toHaveCount(0);
    await expectCleanInBothThemes(page);
    void service.stop('SIGCONT');
    await expectLive(page);
    await expect(banner(page, lost)).toHaveCount(0);
  },
);

test(
  'once the service is gone, nothing is said to go on or counted as zero',
  { tag: '@verify' },
  async ({ page, server, service }) => {
    await open(page, service);
    nodeOf(server.cluster, 'n3').up = false;
    const incident = page.getByTestId('latest-incident');
    const finding = page.locator('[data-testid="finding"][data-code="serverSilent"]');
    await expect(incident).toContainText('ongoing', reconnected);
    await expect(finding).toHaveAttribute('data-state', 'crit', reconnected);
    const [meta, topology] = [await openAt(page, service, 'meta'), await openAt(page, service, 'topology')];
    const latestLeader = meta.getByTestId('leadership').first();
    const routes = topology.getByTestId('routes-up');
    await expect(latestLeader).toHaveAttribute('data-kind', 'reign');
    await expect(routes).toHaveText(/^[1-9]/);

    await service.stop('SIGKILL');
    await expect(incident).toContainText(/end unknown.*at least/);
    await expect(finding).toHaveAttribute('data-state', 'unknown');
    await expect(finding).toContainText(/last seen .+ ago/);
    await expect(page.getByText(/\d\/\d responding/)).toHaveCount(0);
    await expect(page.getByTestId('answered')).toHaveText('—/5 responding');
    await expect(latestLeader).toHaveAttribute('data-kind', 'unseen');
    await expect(page.getByText(/no change of leader since/)).toHaveCount(0);
    await expect(routes).toHaveText(/^—/);
    await expect(topology.getByTestId('topology-cluster')).toContainText('— / 10 routes');
  },
);

test(
  'a form stays while the service is away and then without its cluster',
  { tag: '@verify' },
  async ({ page, context, server, service }) => {
    await open(page, service);
    await goTo(page, 'create/stream?account=APP&step=essentials');
    const field = await nameField(page).elementHandle();
    await service.stop('SIGKILL');
    await expect(banner(page, lost)).toBeVisible();
    await leaveBy(page, 'Sign out');
    await expect(page.getByText('Still signed in')).toBeVisible();

    server.switches.silent = ['>'];
    await service.start();
    await expect(banner(page, notConnected)).toContainText('no server is responding', reconnected);
    const late = await context.newPage();
    await late.goto(`${service.url}/embed.html`);
    await expectScreen(late, 'notConnected');
    await expect(late.locator('[data-problem]')).toHaveAttribute('data-problem', 'noReply');
    await expectCleanInBothThemes(late);

    server.switches.silent = [];
    await expectLive(page);
    await expectLive(late);
    expect(await field.evaluate((element) => element.isConnected)).toBe(true);
  },
);

test(
  'rejected credentials are explained, and corrected without the page',
  { tag: '@verify' },
  async ({ page, server, service }) => {
    await open(page, service);
    const file = join(service.stateFolder, '..', `${scriptedLogin.user}.json`);
    const correct = readFileSync(file, 'utf8');
    writeFileSync(file, correct.replace(scriptedLogin.password, 'wrong'));
    server.drop(0);
    await expect(banner(page, 'rejects the credentials')).toContainText('Correct the service’s context', reconnected);
    await expect(page.getByRole('link', { name: 'Sign in' })).toHaveCount(0);
    await expectCleanInBothThemes(page);
    writeFileSync(file, correct);
    await expectLive(page);
  },
);

test(
  'an audit log that cannot be written points to the service’s disk',
  { tag: '@verify' },
  async ({ page, service }) => {
    await open(page, service);
    await goTo(page, 'meta');
    await page.getByRole('button', { name: 'Step down…' }).click();
    const send = page.getByRole('dialog').getByRole('button', { name: /^Step down n\d/ });
    await expect(send).toBeEnabled();
    const folder = join(service.stateFolder, 'audit');
    rmSync(folder, { recursive: true });
    writeFileSync(folder, '');
    await send.click();
    await page.getByTestId('outcome').waitFor();
    await page.keyboard.press('Escape');
    const unwritten = banner(page, 'not yet saved to the service’s audit log');
    await expect(unwritten).toContainText('state folder');
    rmSync(folder);
    mkdirSync(folder);
    await expect(unwritten).toHaveCount(0, reconnected);
  },
);

test(
  'a browser clock that is 10 minutes ahead of the service’s is corrected',
  { tag: '@verify' },
  async ({ page, service }) => {
    await page.addInitScript((shift) => {
      const now = Date.now.bind(Date);
      Date.now = () => now() + shift;
    }, 600_000);
    await open(page, service);
    const clock = banner(page, /clock is 10\smin ahead of/);
    await expect(clock).toBeVisible();
    await service.stop('SIGKILL');
    // Uncorrected, the age would be 10 min or stay below a second.
    await expect(banner(page, lost)).toContainText(/from \d+\ss ago/);
    await clock.getByRole('button', { name: 'Hide' }).click();
    await expect(page.getByRole('alert')).toHaveText([lost]);
  },
);

test(
  'the sign-in to an account asks for no servers and says who keeps the credentials',
  { tag: '@verify' },
  async ({ page, service }) => {
    await open(page, service);
    await goTo(page, 'access?account=APP');
    await page.getByRole('button', { name: 'Sign in to APP…' }).click();
    const form = page.getByRole('form', { name: 'Sign in to APP' });
    await expect(form).toContainText('memory of the Conclave service');
    await form.getByText('Advanced').click();
    await expect(form.getByLabel('Inbox prefix')).toBeVisible();
    await expect(form.getByLabel('Servers')).toHaveCount(0);
  },
);
