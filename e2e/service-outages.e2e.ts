import type { Page } from '@playwright/test';
import { createStream } from '#testing/account-api.ts';
import { goTo, serverRow, waitForHealthy } from './support/console.ts';
import { clientUrl, startService, type TestService } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { heal, startWorld, type World } from './support/world.ts';

/** An election after a crash takes up to 8 s, and pages and the service back off between attempts (ms). */
const patient = { timeout: 60_000 };
const serviceLost = 'The Conclave service is not responding';
const clusterLost = 'The Conclave service is not connected to the cluster';

let world: World;
let service: TestService;
let healthyAt: number;

test.describe('outages', { tag: '@verify' }, () => {
  test.beforeAll(async () => {
    world = await startWorld({ fill: false, websocket: false });
    // n3 is the only server in its zone.
    await createStream(world.cluster, { name: 'ONLY', num_replicas: 1, placement: { tags: ['az:c'] } });
  });
  test.afterAll(() => world.dispose());

  test.beforeEach(async ({ page }) => {
    const { cluster } = world;
    await heal(cluster);
    healthyAt = Date.now();
    // The service learns of the other servers from this one.
    service = await startService({ urls: [clientUrl(cluster.server('n1'))], login: cluster.logins.admin });
    await page.goto(service.oneTimeAddress);
    await waitForHealthy(page);
  });

  test('the page reports a killed service, server or cluster, and is live again without a reload', async ({ page }) => {
    const { cluster } = world;
    const loads: string[] = [];
    page.on('load', () => loads.push(page.url()));

    await service.stop('SIGKILL');
    await timed('service killed, until reported', () => expectUnknown(page, serviceLost));
    await service.start();
    await timed('service ready, until live', () => expectLive(page, 5));

    await cluster.kill('n1');
    await timed('connected server killed, until live', () => expectLive(page, 4));
    await expect(serverRow(page, 'n1')).toHaveAttribute('data-presence', 'silent', patient);

    // The only server that the context names stays down, and the service's present one goes down with it.
    const connected = await connectedServer();
    await Promise.all([service.stop('SIGKILL'), cluster.kill(connected)]);
    await expectUnknown(page, serviceLost);
    await service.start();
    await timed('both killed, service ready, until live', () => expectLive(page, 3));

    for (const { name, state } of cluster.servers) if (state === 'running') await cluster.kill(name);
    await timed('cluster killed, until reported', () => expectUnknown(page, clusterLost));
    await service.stop('SIGKILL');
    await expectUnknown(page, serviceLost);
    await service.start();
    expect(service.output()).toContain('Trying again until the cluster responds.');
    await expect(page.getByRole('alert').first()).toHaveText(clusterLost, patient);
    await Promise.all(cluster.servers.map(({ name }) => cluster.start(name)));
    await timed('cluster started, until live', () => expectLive(page, 5));
    expect(loads).toEqual([]);
  });

  test('a page opened after an outage shows its begin, impact and end, also after a restart', async ({ page }) => {
    const context = page.context();
    await goTo(page, 'streams/APP/ONLY');
    await expect(page.getByTestId('copy-row')).toHaveCount(1);
    await page.close();
    await world.cluster.kill('n3');
    await expect.poll(savedIncidents, patient).toContain('ONLY');
    const startedAt = Date.now();
    await heal(world.cluster);
    await expect.poll(savedIncidents, patient).toContain('"open":null');
    const endedBy = Date.now();

    const openIncident = async () => {
      const late = await context.newPage();
      await late.goto(`${service.url}/#/c/C1/activity`);
      const incident = late.getByTestId('incident').filter({ hasText: 'APP/ONLY' });
      await expect(incident).toHaveAttribute('data-state', 'ended', patient);
      await expect(incident).toContainText(/^Outage.*n3.*1 stream unavailableAPP\/ONLY/);
      const text = await incident.innerText();
      await late.close();
      return text;
    };
    const shown = await openIncident();
    const [, begin = '', end = ''] = /(\d\d:\d\d:\d\d) – .*?(\d\d:\d\d:\d\d)/.exec(shown) ?? [];
    // It begins with the server's last response, some time before the kill.
    expect(timesOfDay(healthyAt, startedAt)).toContain(begin);
    expect(timesOfDay(startedAt, endedBy)).toContain(end);

    await service.stop('SIGKILL');
    await service.start();
    expect(await openIncident()).toBe(shown);
  });
});

/** Records in the test's report how long something took. Limits belong in the benchmarks. */
async function timed(what: string, body: () => Promise<void>) {
  const from = Date.now();
  await body();
  test.info().annotations.push({ type: what, description: `${String(Date.now() - from)} ms` });
}

async function expectUnknown(page: Page, reason: string) {
  await expect(page.getByRole('alert').first()).toHaveText(reason, patient);
  await expect(page.locator('[data-state="live"]')).toHaveCount(0);
  await expect(page.locator('[data-testid="server-row"][data-state="ok"]')).toHaveCount(0);
}

async function expectLive(page: Page, servers: number) {
  await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(servers, patient);
  await expect(page.locator('[data-state="live"]').first()).toBeVisible(patient);
  await expect(page.getByRole('alert')).toHaveCount(0);
}

/** The service is the cluster's only client. */
async function connectedServer(): Promise<string> {
  for (const { name } of world.cluster.servers.filter(({ state }) => state === 'running')) {
    const { total } = (await world.cluster.monitor(name, '/connz', 10_000)) as { readonly total: number };
    if (total > 0) return name;
  }
  throw new Error('the service is not connected');
}

/** With no page open, only the state folder tells what the service has noticed. */
const savedIncidents = () => service.savedHistory('incidents');

/** Every second of a period, as `hh:mm:ss` in this machine's time zone. */
function timesOfDay(from: number, to: number): string[] {
  const first = Math.floor(from / 1000);
  const seconds = Array.from({ length: Math.ceil(to / 1000) - first + 1 }, (_, index) => first + index);
  return seconds.map((second) => new Date(second * 1000).toTimeString().slice(0, 8));
}
