import { expect, type Page } from '@playwright/test';
import { askApp } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { streamRow } from '#e2e/support/console.ts';
import { journey, patient } from './journey.ts';
import type { Keys } from './keys.ts';
import {
  button,
  chooseFromMenu,
  confirm,
  dialog,
  expectVerified,
  field,
  givenStream,
  link,
  openStream,
  streamInfo,
} from './steps.ts';

const form = (page: Page) => page.getByTestId('wizard-step');

async function chooseApp(page: Page, keys: Keys) {
  const account = field(page, 'Account');
  await keys.reach(account);
  await keys.type('APP');
  await expect(account).toHaveValue('APP');
}

/** From a field of a wizard to the verified result. */
async function reviewAndSend(page: Page, keys: Keys, name: string) {
  await keys.press('Enter');
  await expect(form(page)).toHaveAttribute('data-step', 'review');
  await keys.activate(button(page, name));
  await expectVerified(page);
}

journey('create a stream', async ({ page, keys, world }) => {
  await keys.jump('new stream', /^New stream/);
  await chooseApp(page, keys);
  await keys.fill(field(form(page), 'Name'), 'TICKETS');
  await keys.fill(field(form(page), 'Subjects'), 'tickets.>');
  await keys.fill(field(form(page), 'Maximum age'), '7 days');
  await reviewAndSend(page, keys, 'Create TICKETS');
  await expect(page.getByTestId('stream-title')).toContainText('TICKETS');
  expect(await streamInfo(world, 'TICKETS')).toMatchObject({
    config: { subjects: ['tickets.>'], num_replicas: 3, max_age: 7 * 86_400e9 },
  });
});

journey('create a consumer', async ({ page, keys, world }) => {
  await keys.jump('new consumer clicks', /^New consumer… CLICKS/);
  await keys.fill(field(form(page), 'Durable name'), 'counter');
  await keys.fill(field(form(page), 'Filter subject'), 'clicks.button');
  await reviewAndSend(page, keys, 'Create counter');
  expect(await askApp(world.cluster, 'CONSUMER.INFO.CLICKS.counter')).toMatchObject({
    config: { filter_subject: 'clicks.button' },
  });
});

journey('create a key-value bucket', async ({ page, keys, world }) => {
  await keys.go('v', /./);
  await keys.activate(page.locator('main [href$="/create/kv"]'));
  await chooseApp(page, keys);
  await keys.fill(field(form(page), 'Bucket name'), 'flags');
  await keys.fill(field(form(page), 'History'), '5');
  await reviewAndSend(page, keys, 'Create KV_flags');
  expect(await streamInfo(world, 'KV_flags')).toMatchObject({ config: { max_msgs_per_subject: 5 } });
});

journey('edit a limit of a stream', async ({ page, keys, world }) => {
  await givenStream(world, 'LIMITED');
  await openStream(page, keys, 'LIMITED');
  await keys.activate(link(page, 'Edit…'));
  await keys.fill(field(form(page), 'Maximum age'), '1h');
  await reviewAndSend(page, keys, 'Apply to LIMITED');
  expect(await streamInfo(world, 'LIMITED')).toMatchObject({ config: { max_age: 3_600e9 } });
});

journey('purge a stream from the palette', async ({ page, keys, world }) => {
  await givenStream(world, 'STALE', 'one', 'two');
  await keys.jump('purge stale', /^Purge… STALE/);
  await confirm(page, keys, 'Purge STALE', 'STALE');
  expect(await streamInfo(world, 'STALE')).toMatchObject({ state: { messages: 0, last_seq: 2 } });
});

journey('delete a stream from its menu', async ({ page, keys, world }) => {
  await givenStream(world, 'UNUSED', 'one');
  await openStream(page, keys, 'UNUSED');
  await chooseFromMenu(page, keys, 'Delete…');
  await confirm(page, keys, 'Delete UNUSED', 'UNUSED');
  await expect.poll(async () => (await sampleServers(world.cluster)).streams.has('APP/UNUSED')).toBe(false);
});

journey('delete two of three streams in one run', async ({ page, keys, world }) => {
  const names = ['TMP_A', 'TMP_B', 'TMP_C'];
  for (const name of names) await givenStream(world, name, 'one');
  await keys.go('t', 'Streams');
  await keys.press('/');
  await keys.type('TMP_');
  await expect(page.getByTestId('stream-row')).toHaveCount(3);
  await keys.press('Enter');
  for (const name of ['TMP_A', 'TMP_C']) {
    await keys.reach(streamRow(page, 'APP', name));
    await keys.press('Space');
  }
  await chooseFromMenu(page, keys, 'Delete…');
  await keys.fill(field(dialog(page), 'Confirmation'), 'delete 2');
  await keys.activate(button(dialog(page), 'Delete 2 streams'));
  await expect(dialog(page)).toContainText('Finished: 2 of 2 done.', patient);
  await keys.press('Escape');
  const left = async () => {
    const { streams } = await sampleServers(world.cluster);
    return names.filter((name) => streams.has(`APP/${name}`));
  };
  await expect.poll(left).toEqual(['TMP_B']);
});
