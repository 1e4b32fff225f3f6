import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { createStream } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { actionsButton, chooseAction, offeredActions } from './support/action-menu.ts';
import { goTo, openDemo } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/*
 * Evacuating a server when no other is eligible leaves a stream under-replicated, and the servers never repair it.
 */
let world: World;
test.beforeAll(async () => {
  world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
});
test.afterAll(() => world.dispose());

async function ask(login: 'admin' | 'app', subject: string, body?: unknown): Promise<unknown> {
  const { cluster } = world;
  return request(cluster.server(await cluster.waitForMetaLeader()).clientPort, cluster.logins[login], subject, body);
}

/** Last sequence by server. */
async function copiesOf(): Promise<ReadonlyMap<string, number>> {
  const { streams } = await sampleServers(world.cluster);
  return streams.get('APP/SHORT')?.copies ?? new Map<string, number>();
}

test(
  'a stream that permanently lost a replica is repaired and keeps its messages',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(180_000);
    await createStream(world.cluster, { name: 'SHORT', subjects: ['SHORT.>'], num_replicas: 3 });
    for (let sent = 0; sent < 20; sent += 1) await ask('app', 'SHORT.x', { sent });
    await openDemo(page, world);
    await goTo(page, 'streams/APP/SHORT');
    await expect(page.getByTestId('copy-row')).toHaveCount(3, { timeout: 20_000 });
    await expect(actionsButton(page)).toBeVisible();
    expect(await offeredActions(page)).not.toContain('Repair…');

    const peer = [...(await copiesOf()).keys()].at(-1);
    await ask('admin', '$JS.API.SERVER.EVACUATE', { peer });
    await waitFor(async () => (await copiesOf()).size === 2, { what: 'two replicas' });

    await chooseAction(page, 'Repair…', { timeout: 30_000 });
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('scales the stream to R2, and then back to R3');
    await dialog.getByRole('button', { name: 'Scale to R2' }).click();
    // The stream is scaled back although the dialog is closed.
    await page.keyboard.press('Escape');
    await expect.poll(async () => [...(await copiesOf()).values()], { timeout: 90_000 }).toEqual([20, 20, 20]);
    await expect.poll(() => offeredActions(page), { timeout: 20_000 }).not.toContain('Repair…');
  },
);
