import type { Browser } from '@playwright/test';
import { buildName } from '#scripts/setup/build.ts';
import type { Run } from '#domain/runs/run.ts';
import type { Role } from '#domain/session/access/roles.ts';
import { Codec } from '#engine/codec.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectClean } from './support/axe.ts';
import { goTo, waitForOverview } from './support/console.ts';
import { openFrameSocket, startFrameService, type FrameService } from './support/frame-tokens.ts';
import { addressFor } from './support/people.ts';
import { clientUrl } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const patient = { timeout: 60_000 };

let world: World;
let service: FrameService;

test.beforeEach(async () => {
  world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false, websocket: false });
  service = await startFrameService({
    urls: [clientUrl(world.cluster.server('n1'))],
    login: world.cluster.logins.admin,
  });
});
test.afterEach(() => world.dispose());

async function open(browser: Browser, name: string, role: Role = 'operator') {
  const page = await (await browser.newContext()).newPage();
  await page.goto(await addressFor(service, role, name));
  return page;
}

async function tenantOf(account: string) {
  const page = await openFrameSocket(service, await service.issue({ account }), buildName(), account);
  page.socket.send(new Codec().encode({ type: 'watch', id: 1, topic: 'runs', filter: {} }));
  const patches = () => page.messages.filter((one) => one.type === 'patch');
  await expect.poll(() => patches().length).toBeGreaterThan(0);
  return { ...page, runs: patches()[0]!.rows.map(({ row }) => row as Run) };
}

test(
  'a bulk action on 200 streams outlives its page and the service, and a colleague cancels it',
  { tag: '@verify' },
  async ({ browser }) => {
    test.setTimeout(400_000);
    for (let index = 0; index < 200; index += 1)
      await createStream(world.cluster, { name: `orders-eu-central-1-fulfilment-events-${index}`, num_replicas: 1 });
    const scaled = async () => {
      const { streams } = (await askApp(world.cluster, 'STREAM.LIST')) as {
        streams: { config: { num_replicas: number } }[];
      };
      return streams.filter(({ config }) => config.num_replicas === 3).length;
    };
    const ann = await open(browser, 'ann');
    await waitForOverview(ann);
    await goTo(ann, 'streams');
    await expect(ann.getByRole('grid')).toHaveAttribute('aria-rowcount', '201', patient);
    await ann.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
    await chooseAction(ann, 'Scale…');
    await ann.getByRole('button', { name: 'Scale 200 streams' }).click(patient);
    await expect(ann.getByTestId('bulk-step').first()).toHaveAttribute('data-state', 'verified', patient);
    await ann.close();
    const atClose = await scaled();
    await expect.poll(scaled, patient).toBeGreaterThan(atClose + 2);

    const [own, other] = [await tenantOf('APP'), await tenantOf('BILLING')];
    expect(own.runs).toMatchObject([{ state: 'running', person: null, controls: [] }]);
    expect(other.runs).toEqual([]);
    expect(
      await other.call('controlRun', { id: own.runs[0]!.id, kind: 'streamScale', control: 'cancel' }),
    ).toMatchObject({ value: false });

    const bob = await open(browser, 'bob');
    const run = bob.getByTestId('run');
    await bob.getByRole('button', { name: '1 run' }).click();
    await expect(run).toContainText(/Running.*of 200 done.*by ann/);
    await service.stop('SIGKILL');
    await expect(bob.getByRole('dialog')).toContainText('The state of these runs is unknown', patient);
    await service.start();
    await expect(run).toContainText('Paused by a restart of the service', patient);

    const atRestart = await scaled();
    await run.getByRole('button', { name: 'Resume…' }).click();
    await bob.getByRole('button', { name: /^Scale 1\d\d streams/ }).click(patient);
    await expect(bob.getByTestId('bulk-step').first()).toHaveAttribute('data-state', 'verified', patient);
    await bob.close();

    const viewer = await open(browser, 'val', 'viewer');
    await viewer.getByTestId('runs').click();
    await expect(viewer.getByTestId('run').getByRole('button')).toHaveText(['All steps']);
    const cy = await open(browser, 'cy');
    await cy.getByTestId('runs').click();
    await cy.getByRole('button', { name: 'Cancel run' }).click();
    await expect(viewer.getByTestId('run')).toHaveAttribute('data-state', 'cancelled', patient);
    await viewer.getByRole('button', { name: 'All steps' }).click();
    await expect.poll(scaled).toBeLessThan(200);
    await expect(viewer.locator('[data-testid="run-step"][data-state="verified"]')).toHaveCount(
      (await scaled()) - atRestart,
    );
    await expectClean(viewer);
  },
);

test(
  'a colleague opens a maintenance where it stands, and cancels it for both',
  { tag: '@verify' },
  async ({ browser }) => {
    await createStream(world.cluster, { name: 'ORDERS', num_replicas: 3 });
    const ann = await open(browser, 'ann');
    await waitForOverview(ann);
    await goTo(ann, 'servers/n3/maintenance');
    await ann.getByRole('button', { name: /^Continue|^Prepare/ }).click(patient);
    await expect(ann.getByText(/Safe to stop/).first()).toBeVisible(patient);

    const bob = await open(browser, 'bob');
    await bob.getByTestId('runs').click();
    await bob.getByRole('dialog').getByRole('link', { name: 'Open' }).click();
    await expect(bob.getByText(/Safe to stop/).first()).toBeVisible(patient);
    await bob.getByTestId('runs').click();
    await bob.getByRole('button', { name: 'Cancel run' }).click();
    for (const page of [ann, bob]) await expect(page.getByTestId('check-list')).toHaveAttribute('data-state', 'plan');
    await expect(ann.getByTestId('runs')).toHaveText('Runs');
  },
);
