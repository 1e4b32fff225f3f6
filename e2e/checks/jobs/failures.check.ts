import type { Page } from '@playwright/test';
import { createStream } from '#testing/account-api.ts';
import { holderOf, sampleServers } from '#testing/monitoring.ts';
import { actionsButton } from '#e2e/support/action-menu.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { catchUpSlowly, publishAll, storedOn } from '#e2e/support/held-back.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { navLink, patient, startTally } from './tally.ts';

let world: World;
test.beforeEach(async () => {
  world = await startWorld({ traffic: true });
});
test.afterEach(() => world.dispose());

/** One that the page is not connected to. */
async function otherServer(among = ['n3', 'n2']) {
  const { user } = world.cluster.logins.admin;
  for (const name of among)
    if (!JSON.stringify(await world.cluster.monitor(name, '/connz?auth=true')).includes(`"${user}"`)) return name;
  throw new Error('the page is connected to several servers');
}

const guide = (page: Page) => page.getByTestId('incident-guide');

for (const [job, failure, cause, viewport] of [
  ['know what to do about a killed server', 'kill', 'The process has ended', { width: 1440, height: 900 }],
  ['know what to do about a frozen server', 'freeze', 'The process is frozen', { width: 1440, height: 900 }],
  ['the same on a phone', 'kill', 'The process has ended', { width: 390, height: 844 }],
] as const)
  test(job, async ({ page }) => {
    await openHealthy(page, world);
    await page.setViewportSize(viewport);
    const server = await otherServer();
    await world.cluster[failure](server);
    const user = startTally(page);
    await user.click(page.getByRole('link', { name: `A server is not responding: ${server}` }));
    await user.see(guide(page).getByText(cause));
    await user.see(guide(page).getByText('systemctl status nats-server'));
    user.end(job, 1);
  });

test('know what to do about a lagging replica', async ({ page }, { title }) => {
  const { cluster } = world;
  // Without a size limit, which would let the replica skip most of what it has missed.
  await createStream(cluster, { name: 'HEAVY', subjects: ['heavy'], num_replicas: 3 }, 'orders');
  await openHealthy(page, world);
  const { leader, copies } = (await sampleServers(cluster)).streams.get('ORDERS/HEAVY')!;
  const held = await otherServer([...copies.keys()].filter((name) => name !== leader && name !== 'n1'));
  await cluster.freeze(held);
  await publishAll(cluster, 'heavy', 40_000);
  const last = await storedOn(cluster, await holderOf(cluster, 'ORDERS', 'HEAVY'), 'HEAVY');
  const catching = catchUpSlowly(cluster, held, () => storedOn(cluster, held, 'HEAVY'), last);
  const user = startTally(page);
  await user.click(navLink(page, 'Replica lag'));
  await user.see(page.getByTestId('lag-advice').filter({ hasText: held }));
  user.end(title, 1);
  await catching;
  await expect(page.getByTestId('lag-sentence')).toHaveAttribute('data-behind', '0', patient);
  await expect(page.getByTestId('lag-advice')).toHaveCount(0);
  await expect(page.getByRole('region', { name: /^Caught up/ })).toContainText('HEAVY');
});

test('replace every replica of a dead server', async ({ page }, { title }) => {
  await openHealthy(page, world);
  const server = await otherServer();
  await world.cluster.kill(server);
  // Only a leader can remove a peer.
  await expect(page.getByRole('region', { name: 'Problems' }).getByText(/^[3-5]\d s$/)).toBeVisible(patient);
  const user = startTally(page);
  await user.click(navLink(page, 'Streams'));
  await user.click(page.getByRole('checkbox', { name: 'Select all matching rows' }));
  await user.click(actionsButton(page));
  await user.click(page.getByRole('menuitem', { name: `Remove peer ${server}…` }));
  const dialog = page.getByRole('dialog');
  const start = dialog.getByRole('button', { name: /^Remove from \d+ streams/ });
  const [count] = /\d+/.exec(await start.innerText())!;
  await user.enter(`${server} ${count}`, { field: dialog.getByLabel('Confirmation') });
  await user.click(start);
  await expect(dialog).toContainText(`Finished: ${count} of ${count} done.`, { timeout: 400_000 });
  user.end(title, 6);
});
