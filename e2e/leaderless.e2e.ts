import { request } from '#scripts/cluster/request.ts';
import { createStream, publishAsApp } from '#testing/account-api.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeEach(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
});
test.afterEach(() => world.dispose());

async function isReadable(): Promise<boolean> {
  const { cluster } = world;
  const reading = request(cluster.server('n1').clientPort, cluster.logins.app, '$JS.API.STREAM.MSG.GET.LED', {
    seq: 1,
  });
  return 'message' in ((await reading.catch(() => ({}))) as object);
}

test(
  'a stream that loses its leader shows the failure, keeps the input, and works again with a new leader',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(240_000);
    const { cluster } = world;
    // Disable direct gets, which any replica can serve, so that reads need a leader.
    await createStream(cluster, { name: 'LED', subjects: ['led'], num_replicas: 3, allow_direct: false });
    await publishAsApp(cluster, 'led', 'one', 'two', 'three');
    await openDemo(page, world);
    await goTo(page, 'streams/APP/LED/publish');
    await addConnection(page, 'APP', cluster.logins.app);
    await goTo(page, 'streams/APP/LED/messages');
    await expect(page.getByTestId('message-row')).toHaveCount(3, { timeout: 15_000 });
    await goTo(page, 'streams/APP/LED/publish');
    const body = page.getByLabel('Body', { exact: true });
    await body.fill('typed without a leader');

    await Promise.all(['n2', 'n3'].map((name) => cluster.kill(name)));
    const answers = page.getByTestId('publish-answer');
    const send = page.getByTestId('publish-send');
    await expect(send).not.toHaveAttribute('aria-disabled', 'true', { timeout: 30_000 });
    await send.click();
    await expect(answers.first()).toHaveAttribute('data-state', 'failed', { timeout: 30_000 });
    await expect(body).toHaveValue('typed without a leader');

    await goTo(page, 'streams/APP/LED/messages');
    const title = page.getByTestId('stream-title');
    const again = page.getByRole('button', { name: 'Try again' });
    // The old leader keeps responding for a few seconds, and loaded messages stay until the list is refreshed.
    await expect.poll(isReadable, { timeout: 60_000 }).toBe(false);
    await page.getByRole('button', { name: 'Refresh' }).click();
    await expect(again).toBeVisible({ timeout: 30_000 });
    await expect(page.getByTestId('message-row')).toHaveCount(0);
    await goTo(page, 'streams/APP/LED');
    await expect(title).toHaveAttribute('data-health', 'noQuorum', { timeout: 30_000 });

    await Promise.all(['n2', 'n3'].map((name) => cluster.start(name)));
    await expect(title).toHaveAttribute('data-health', 'healthy', { timeout: 60_000 });
    await expect.poll(isReadable, { timeout: 60_000 }).toBe(true);
    await goTo(page, 'streams/APP/LED/messages');
    // The new leader may have stored the unacknowledged message, so there can be more than three.
    await expect(page.getByTestId('message-row').nth(2)).toBeVisible();
    await goTo(page, 'streams/APP/LED/publish');
    await expect(send).not.toHaveAttribute('aria-disabled', 'true', { timeout: 30_000 });
    await send.click();
    await expect(answers.first()).toHaveAttribute('data-state', 'stored', { timeout: 20_000 });
  },
);
