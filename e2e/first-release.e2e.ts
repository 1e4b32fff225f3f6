import { readFile } from 'node:fs/promises';
import { releasedLines, releasedText } from '#testing/first-release.ts';
import { goTo } from './support/console.ts';
import { logIn } from './support/login.ts';
import { leaveStorage } from './support/released-storage.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;

test.beforeAll(async () => {
  world = await startWorld({ build: 'production', fill: false, names: ['n1', 'n2', 'n3'] });
});
test.afterAll(() => world.dispose());

test('the URLs, audit log and drafts that the first release saved in the browser are still available', async ({
  page,
  context,
}) => {
  await leaveStorage(await context.newPage(), world.url, releasedText);
  await leaveStorage(page, world.url, releasedText);

  await page.goto(world.url);
  const [address = ''] = JSON.parse(
    (JSON.parse(releasedText('local-storage.json')) as Record<string, string>)['conclave.urls'] ?? '[]',
  ) as readonly string[];
  await page.getByRole('button', { name: address, exact: true }).click({ timeout: 15_000 });
  await expect(page.getByLabel('Servers')).toHaveValue(address);
  const { user, password } = world.cluster.logins.admin;
  await logIn(page, world, { kind: 'password', user, password });

  await goTo(page, 'activity');
  const change = page.locator('[data-testid="change-row"][data-command="serverEvacuate"]');
  await expect(change).toContainText('n4 holds no replicas');
  await expect(change).toHaveAttribute('data-published', 'whole');
  // That release identified clusters by name only.
  await expect(change).toHaveAttribute('data-cluster', 'uncertain');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save audit log' }).click();
  const exported = await readFile(await (await download).path(), 'utf8');
  const idOf = (line: string) => (JSON.parse(line) as { readonly id: string }).id;
  expect(exported.trimEnd().split('\n').map(idOf)).toEqual(
    expect.arrayContaining(releasedLines('changes.jsonl').map(idOf)),
  );

  await goTo(page, 'create/stream?account=APP&step=essentials');
  await expect(page.getByTestId('wizard-restored')).toBeVisible();
  const field = (name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });
  await expect(field('Name')).toHaveValue('NEXT');
  await expect(field('Maximum bytes')).toHaveValue('9007199254740993');
  await page.getByRole('link', { name: '2 Review' }).click();
  await page.getByText('Export', { exact: true }).click();
  await page.getByRole('button', { name: 'JSON', exact: true }).click();
  await expect(page.getByTestId('wizard-export')).toContainText('"of_tomorrow"');
});
