import { askApp } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { actionsButton } from './support/action-menu.ts';
import { waitForHealthy } from './support/console.ts';
import { Keys } from './support/keys.ts';
import { afterServices } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld } from './support/world.ts';

test(
  'a stream is created, written, read and deleted by keys, with the focus in view',
  { tag: '@verify' },
  async ({ page }) => {
    const world = await startWorld();
    afterServices(() => world.dispose());
    const { cluster } = world;
    const keys = new Keys(page);
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const field = (label: string) => page.getByLabel(label, { exact: true });
    const outcome = page.getByTestId('outcome');

    await page.goto(world.demoUrl);
    await keys.activate(page.getByRole('button', { name: /administrator/i }));
    await waitForHealthy(page);

    await keys.jump('new stream', /^New stream/);
    await keys.reach(field('Account'));
    await page.keyboard.type('APP');
    await expect(field('Account')).toHaveValue('APP');
    await keys.fill(field('Name'), 'TICKETS');
    await keys.fill(field('Subjects'), 'tickets');
    await keys.press('Enter');
    await keys.activate(button('Create TICKETS'));
    await expect(outcome).toHaveAttribute('data-state', 'verified', { timeout: 60_000 });
    await expect(page.getByTestId('stream-title')).toContainText('TICKETS');

    await keys.activate(page.getByRole('link', { name: 'Publish…' }));
    await keys.activate(button('Sign in to APP…'));
    await keys.fill(field('User'), cluster.logins.app.user);
    await keys.fill(field('Password'), cluster.logins.app.password);
    await keys.press('Enter');
    await expect(page.getByTestId('needs-connection')).toHaveCount(0);
    await keys.jump('publish tickets', /^Publish… TICKETS/);
    await keys.fill(field('Body'), 'hello');
    await keys.activate(page.getByTestId('publish-send'));
    await expect(page.getByTestId('publish-answer')).toHaveAttribute('data-state', 'stored');
    expect(await askApp(cluster, 'STREAM.INFO.TICKETS')).toMatchObject({ state: { messages: 1 } });

    await keys.jump('TICKETS', /^TICKETSstream/);
    await keys.activate(
      page.getByRole('navigation', { name: 'Stream', exact: true }).getByRole('link', { name: 'Messages' }),
    );
    await keys.activate(page.getByTestId('message-row'));
    await expect(page.getByTestId('reader')).toContainText('hello');
    await keys.press('Escape');
    await expect(page.getByTestId('reader')).toBeHidden();

    await keys.jump('TICKETS', /^TICKETSstream/);
    await keys.activate(actionsButton(page));
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    await keys.press('End');
    await keys.activate(page.getByRole('menuitem', { name: 'Delete…' }));
    await keys.fill(field('Confirmation'), 'TICKETS');
    await keys.activate(button('Delete TICKETS'));
    await expect(outcome).toHaveAttribute('data-state', 'verified', { timeout: 60_000 });
    await keys.press('Escape');
    await expect.poll(async () => (await sampleServers(cluster)).streams.has('APP/TICKETS')).toBe(false);
  },
);
