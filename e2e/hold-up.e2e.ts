import { connectAs } from '#scripts/demo/client.ts';
import { askAs } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const settled = { timeout: 90_000 };

let world: World;
let client: Awaited<ReturnType<typeof connectAs>>;
const api = (subject: string, body: object) => askAs(world.cluster, 'orders', subject, body);
const addConsumer = (name: string, config: object) =>
  api(`CONSUMER.CREATE.TASKS.${name}`, {
    stream_name: 'TASKS',
    config: { durable_name: name, ack_policy: 'explicit', ...config },
  });

test.beforeAll(async () => {
  world = await startWorld();
  client = await connectAs(world.cluster, 'orders', undefined, 'mailer-service');
  await api('STREAM.CREATE.TASKS', { name: 'TASKS', subjects: ['task.*'] });
  for (const kind of ['other', 'mail', 'other', 'mail', 'fax'])
    await client.jetstream().publish(`task.${kind}`, '', retryingPublishOptions);
  await api('STREAM.MSG.DELETE.TASKS', { seq: 2 });
});
test.afterAll(async () => {
  await client.close();
  await world.dispose();
});

test('a stall names its message, past deleted and filtered ones', { tag: '@verify' }, async ({ page }) => {
  const metadata = { 'io.nats.monitor.stalled-after': '5s' };
  await addConsumer('mailer', {
    filter_subjects: ['task.fax', 'task.mail'],
    max_ack_pending: 1,
    ack_wait: 2e9,
    metadata,
  });
  await (await client.jetstream().consumers.get('TASKS', 'mailer')).consume({ callback: () => undefined });
  await openHealthy(page, world);
  await page
    .getByTestId('finding')
    .getByRole('link', { name: /mailer/ })
    .click(settled);
  const holdUp = page.getByTestId('hold-up');
  await expect(holdUp).toContainText(/Blocked at message 4 on task\.mail.*mailer-service/, settled);
  await expectCleanInBothThemes(page);
  await goTo(page, 'streams/ORDERS/TASKS/consumers/mailer');
  await expect(page.getByTestId('incident-guide')).toBeHidden();
  await holdUp.getByRole('link', { name: 'Open message' }).click();
  await expect(page).toHaveURL(/TASKS\/messages\?message=4/);
});

test('an unbound consumer names the queue group of its subscriber', { tag: '@verify' }, async ({ page }) => {
  await addConsumer('pushed', { deliver_subject: 'to.pushed' });
  client.subscribe('to.pushed', { queue: '<b>team</b>' });
  await openHealthy(page, world, 'streams/ORDERS/TASKS/consumers/pushed');
  await expect(page.getByTestId('hold-up')).toContainText(
    'deliver_group: no group. Its subscribers: <b>team</b>.',
    settled,
  );
});
