import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { goTo, pressEnter, waitForHealthy } from './support/console.ts';
import { clientUrl, startService, type TestService } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const patient = { timeout: 60_000 };
const stepDownSubject = '$JS.API.META.LEADER.STEPDOWN';

let world: World;
let service: TestService;
let listener: Awaited<ReturnType<typeof connectAs>>;

test.describe('actions of a shared service', () => {
  test.beforeAll(async () => {
    world = await startWorld({ fill: false, websocket: false });
  });
  test.afterAll(() => world.dispose());

  test.beforeEach(async () => {
    const { cluster } = world;
    await cluster.waitUntilHealthy();
    service = await startService({ urls: [clientUrl(cluster.server('n1'))], login: cluster.logins.admin });
    listener = await connectAs(cluster, 'admin', [cluster.server('n1')]);
  });
  test.afterEach(() => listener.close());

  test('of the same step-down from two pages at once, only one is sent', async ({ context }) => {
    const held: (() => void)[] = [];
    // Holds back the first request until the second is there, so that both were planned on the same state.
    await context.routeWebSocket(/\/engine/, (near) => {
      const far = near.connectToServer();
      near.onMessage((message) => {
        if (!message.includes('runCommand')) far.send(message);
        else if (held.push(() => far.send(message)) === 2) for (const send of held) send();
      });
    });
    const sent = await overhear(stepDownSubject);
    const pages = [await context.newPage(), await context.newPage()];
    for (const page of pages) {
      await open(page, 'meta');
      await stepDown(page);
    }
    const outcomes = pages.map((page) => page.getByTestId('outcome'));
    const states = () => Promise.all(outcomes.map((outcome) => outcome.getAttribute('data-state')));
    await expect.poll(async () => (await states()).sort(), patient).toEqual(['aborted', 'verified']);
    await expect(outcomes[(await states()).indexOf('aborted')]!).toContainText('changed during your review');
    await listener.flush();
    expect(sent).toHaveLength(1);
  });

  test('a service that is killed as its request arrives has that action in its audit log', async ({ page }) => {
    await open(page, 'meta');
    await stepDown(page);
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);
    await page.keyboard.press('Escape');

    const sent = await overhear(stepDownSubject, () => void service.stop('SIGKILL'));
    await stepDown(page);
    await waitFor(() => sent.length > 0, { what: 'the second step-down' });
    await service.stop('SIGKILL');
    await service.start();
    await page.keyboard.press('Escape');
    await goTo(page, 'activity');
    const changes = page.locator('[data-testid="change-row"][data-command="metaStepDown"]');
    await expect(changes).toHaveCount(2, patient);
    // On a busy machine the outcome may be recorded before the kill.
    await expect(changes.first()).toHaveAttribute('data-state', /unknown|verified/);
    await expect(changes.last()).toHaveAttribute('data-state', 'verified');
    expect(sent).toHaveLength(1);
  });

  test(
    'an evacuation is paused after a kill of the service; resumed, it outlives its page',
    { tag: '@verify' },
    async ({ page }) => {
      const { cluster } = world;
      // Enough to interrupt it twice: two streams move at a time, in under a second on an idle machine.
      for (let index = 0; index < 30; index += 1) await createStream(cluster, { name: `S${index}`, num_replicas: 3 });
      const streamsLeft = async () => ((await cluster.monitor('n3', '/jsz', 10_000)) as { streams: number }).streams;
      const sent = await overhear('APP.$JS.API.STREAM.PEER.>');
      await open(page, 'servers/n3?open=evacuation');
      await pressEnter(page.getByRole('dialog').getByRole('button', { name: 'Start' }));
      await waitFor(() => sent.length > 0 && service.savedHistory('evacuation').includes('running'), {
        what: 'a move',
      });
      await service.stop('SIGKILL');
      await expect(page.getByRole('dialog')).toContainText('The state of this evacuation is unknown');
      await expect(page.getByRole('dialog')).not.toContainText(/Running|blocked/);
      await service.start();
      const sentBefore = sent.length;

      const state = page.getByTestId('evacuation-state');
      await expect(page.getByTestId('evacuation-interrupted')).toContainText('never resumes an evacuation', patient);
      // Once the moves under way have finished, a running evacuation would send the next.
      await expect(state).toHaveAttribute('data-moving', '0', patient);
      const picture = page.locator('[data-as-of]').first();
      await expect(picture).not.toHaveAttribute('data-as-of', (await picture.getAttribute('data-as-of')) ?? '');
      await expect(state).toHaveAttribute('data-state', 'paused');
      await listener.flush();
      expect(sent).toHaveLength(sentBefore);
      expect(await streamsLeft()).toBeGreaterThan(0);

      await pressEnter(page.getByRole('dialog').getByRole('button', { name: 'Resume' }));
      await expect(state).not.toHaveAttribute('data-state', 'paused');
      const [context, place] = [page.context(), page.url()];
      await page.close();
      await expect.poll(streamsLeft, { timeout: 120_000 }).toBe(0);
      const late = await context.newPage();
      await late.goto(place);
      await expect(late.getByTestId('evacuation-state')).toHaveAttribute('data-state', 'ended', patient);
    },
  );
});

async function open(page: Page, place: string) {
  await page.goto(service.address);
  await waitForHealthy(page);
  await goTo(page, place);
}

async function stepDown(page: Page) {
  const leader = await world.cluster.waitForMetaLeader();
  await pressEnter(page.getByRole('button', { name: 'Step down…' }));
  await pressEnter(page.getByRole('dialog').getByRole('button', { name: `Step down ${leader}` }));
}

/** Collects the requests that reach the cluster. The listener and the service are connected to the same server. */
async function overhear(subject: string, onRequest?: () => void) {
  const subjects: string[] = [];
  listener.subscribe(subject, {
    callback: (_error, message) => {
      onRequest?.();
      subjects.push(message.subject);
    },
  });
  await listener.flush();
  return subjects;
}
