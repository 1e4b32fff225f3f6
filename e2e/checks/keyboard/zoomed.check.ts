import { expect } from '@playwright/test';
import { createStream, publishAsApp } from '#testing/account-api.ts';
import { goTo } from '#e2e/support/console.ts';
import { journey, test } from './journey.ts';

test.use({ viewport: { width: 320, height: 240 } });

journey('at 400 %, an opened message and the first field of a form have the focus', async ({ page, keys, world }) => {
  await createStream(world.cluster, { name: 'ZOOMED', subjects: ['zoomed'] });
  await publishAsApp(world.cluster, 'zoomed', 'hello');
  await goTo(page, 'streams/APP/ZOOMED/messages');
  await keys.activate(page.getByTestId('message-row'));
  await expect(page.getByTestId('reader')).toBeFocused();
  await keys.reach(page.getByRole('link', { name: 'Edit and publish again…' }));
  await keys.jump('new stream', /^New stream/);
  await expect(page.getByLabel('Name', { exact: true })).toBeFocused();
  await expect(page.getByLabel('Name', { exact: true })).toBeInViewport();
});
