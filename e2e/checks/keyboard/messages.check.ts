import { expect, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp } from '#testing/account-api.ts';
import type { World } from '#e2e/support/world.ts';
import { journey } from './journey.ts';
import type { Keys } from './keys.ts';
import { button, dialog, field, givenStream, link, openStream, openTab, signInToApp } from './steps.ts';

async function bodyOf({ cluster }: World, stream: string, seq: number) {
  const { message } = await askApp(cluster, `STREAM.MSG.GET.${stream}`, { seq });
  return atob((message as { readonly data: string }).data);
}

async function publish(page: Page, keys: Keys, body: string) {
  await keys.fill(field(page, 'Body'), body);
  await keys.activate(page.getByTestId('publish-send'));
  await expect(page.getByTestId('publish-answer')).toHaveAttribute('data-state', 'stored');
}

journey('sign in to an account and publish a message', async ({ page, keys, world }) => {
  await givenStream(world, 'NOTES');
  await openStream(page, keys, 'NOTES');
  await keys.activate(link(page, 'Publish…'));
  await signInToApp(page, keys, world);
  await keys.jump('publish notes', /^Publish… NOTES/);
  await publish(page, keys, 'hello');
  expect(await bodyOf(world, 'NOTES', 1)).toBe('hello');
});

journey('search the messages of a stream and read a match', async ({ page, keys, world }) => {
  await givenStream(world, 'HAYSTACK', 'hay', 'a needle', 'more hay');
  await openStream(page, keys, 'HAYSTACK');
  await openTab(page, keys, 'Messages');
  await expect(page.getByTestId('message-row')).toHaveCount(3);
  await keys.press('/');
  await keys.activate(button(page, 'Search or save'));
  await keys.fill(field(page, 'Text in bodies and headers'), 'needle');
  await keys.press('Enter');
  await expect(page.getByTestId('search-status')).toContainText(/^1 match/);
  await keys.activate(page.getByTestId('message-row'));
  await expect(page.getByTestId('reader')).toContainText('a needle');
  await keys.press('Escape');
  await expect(page.getByTestId('reader')).toBeHidden();
});

journey('edit a message and publish it again', async ({ page, keys, world }) => {
  await givenStream(world, 'LETTERS', 'helo');
  await openStream(page, keys, 'LETTERS');
  await keys.activate(link(page, 'Publish…'));
  await signInToApp(page, keys, world);
  await openStream(page, keys, 'LETTERS');
  await openTab(page, keys, 'Messages');
  await keys.activate(page.getByTestId('message-row'));
  await keys.activate(link(page, 'Edit and publish again…'));
  await expect(field(page, 'Body')).toHaveValue('helo');
  await publish(page, keys, 'hello');
  expect(await bodyOf(world, 'LETTERS', 2)).toBe('hello');
});

journey('fetch a message and acknowledge it', async ({ page, keys, world }) => {
  await givenStream(world, 'TASKS', 'first', 'second');
  const config = { durable_name: 'clerk', ack_policy: 'explicit' };
  await askApp(world.cluster, 'CONSUMER.CREATE.TASKS.clerk', { stream_name: 'TASKS', config });
  await openStream(page, keys, 'TASKS');
  await keys.activate(link(page, 'Publish…'));
  await signInToApp(page, keys, world);
  await keys.jump('fetch clerk', /^Fetch… clerk/);
  await keys.fill(field(page, 'Batch size'), '1');
  await keys.activate(page.getByTestId('fetch'));
  const delivery = page.getByTestId('delivery');
  await expect(delivery).toContainText('first');
  await keys.activate(button(delivery, 'Acknowledge'));
  await expect(delivery).toHaveAttribute('data-state', 'acknowledge');
  await expect
    .poll(() => askApp(world.cluster, 'CONSUMER.INFO.TASKS.clerk'))
    .toMatchObject({ ack_floor: { stream_seq: 1 }, num_pending: 1 });
});

journey('find a key and change its value', async ({ page, keys, world }) => {
  const app = await connectAs(world.cluster, 'app');
  const bucket = await app.jetstream().views.kv('settings');
  await bucket.put('banner.colour', 'red');
  await keys.jump('settings', /^settingsKV bucket/);
  await signInToApp(page, keys, world);
  await keys.jump('settings', /^settingsKV bucket/);
  await expect(page.getByTestId('keys-state')).toHaveAttribute('data-complete', 'true');
  await keys.press('/');
  await keys.type('banner.colour');
  await keys.press('Enter');
  await keys.activate(page.locator('[data-testid="key-row"][data-key="banner.colour"]'));
  await expect(page.getByTestId('key-body')).toContainText('red');
  await keys.activate(button(page, 'Write value…'));
  await keys.fill(field(dialog(page), 'Value (text)'), 'green');
  await keys.activate(button(dialog(page), 'Write'));
  await expect(page.getByTestId('key-body')).toContainText('green');
  await expect.poll(async () => (await bucket.get('banner.colour'))?.string()).toBe('green');
  await app.close();
});
