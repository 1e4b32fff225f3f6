import { sampleServers } from '#testing/monitoring.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());

test('leaders move off a server, and the servers confirm it', { tag: '@verify' }, async ({ page }) => {
  await openHealthy(page, world);
  // Pick the leader of a replicated stream.
  const before = (await sampleServers(world.cluster)).streams;
  const replicated = [...before].filter(([, { copies }]) => copies.size > 1);
  const server = replicated[0]![1].leader;
  const led = replicated.filter(([, { leader }]) => leader === server).map(([name]) => name);
  await goTo(page, `servers/${server}/maintenance`);
  await page.getByRole('button', { name: 'Move leaders…' }).click({ timeout: 30_000 });
  const plan = page.getByTestId('leader-plan');
  await expect(plan).toHaveAttribute('data-state', 'plan');
  // Consumers load while the plan is shown. This server may or may not be the leader of any of them.
  await expect(plan).toHaveAttribute('data-unread', '0', { timeout: 20_000 });
  for (const name of led) await expect(plan).toContainText(name.split('/')[1]!);
  await page.getByRole('button', { name: /^Move \d+ leader/ }).click();
  await expect(plan).toHaveAttribute('data-state', 'done', { timeout: 60_000 });
  await expect(plan.getByRole('alert')).toContainText(/^Done: \d+ of \d+ leaders? moved/);
  const consumers = page.locator('[data-testid="leader-step"][data-kind="consumerStepDown"]');
  const states = await consumers.evaluateAll((rows) => rows.map((row) => row.getAttribute('data-state') ?? ''));
  // A consumer whose leader has already moved is skipped.
  expect(states.filter((state) => !['verified', 'skipped'].includes(state))).toEqual([]);
  const after = (await sampleServers(world.cluster)).streams;
  for (const name of led) expect(after.get(name)?.leader).not.toBe(server);
});
