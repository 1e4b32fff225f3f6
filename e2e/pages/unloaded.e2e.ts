import { goTo, openDemo, serverRow } from '../support/console';
import { expect, test } from './test';

test('a page that fails to load shows an error and does not affect other pages', async ({ page, start }) => {
  // Simulates an upgrade: the files of the running version are gone.
  await page.route('**/assets/server-page-*.js', (route) => route.fulfill({ status: 404 }));
  await openDemo(page, await start());
  await goTo(page, 'servers/n1');
  await expect(page.getByText('This page could not be loaded')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible();
  await goTo(page, 'servers');
  await expect(serverRow(page, 'n1')).toBeVisible();
  await expect(page.getByText('This page could not be loaded')).toHaveCount(0);
});
