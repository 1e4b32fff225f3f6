import { expect } from '@playwright/test';
import { holderOf } from '#testing/monitoring.ts';
import { streamRow, waitForOverview } from '#e2e/support/console.ts';
import { journey, test } from './journey.ts';
import { button, dialog, field, link, openStream, openTab } from './steps.ts';

test('sign in, with a wrong password at first', async ({ page, keys, world }) => {
  const { user, password } = world.cluster.logins.admin;
  await page.goto(world.url);
  await keys.fill(field(page, 'Servers'), world.cluster.server('n1').wsUrl);
  await keys.fill(field(page, 'User'), user);
  await keys.fill(field(page, 'Password'), 'wrong');
  await keys.press('Enter');
  await expect(page.locator('[data-problem="wrongPassword"]')).toBeVisible();
  await keys.fill(field(page, 'Password'), password);
  await keys.press('Enter');
  await waitForOverview(page);
});

journey('look up a shortcut, and open a server from its list', async ({ page, keys }) => {
  await keys.press('?');
  await expect(dialog(page)).toContainText('Servers');
  await keys.press('Escape');
  await keys.go('s', 'Servers');
  await keys.activate(page.locator('[data-testid="server-row"][data-server="n3"]'));
  await expect(page.getByTestId('server-title')).toContainText('n3');
});

journey('filter and sort the streams, save the view and return to it', async ({ page, keys }) => {
  const rows = page.getByTestId('stream-row');
  await keys.go('t', 'Streams');
  await keys.press('/');
  await keys.type('ORDERS_');
  await keys.press('Enter');
  await expect(rows).toHaveCount(8);
  await keys.press('Shift+Tab', 'Enter');
  await expect(page).toHaveURL(/sort=/);
  const [view, order] = [page.url(), await rows.evaluateAll((all) => all.map((row) => row.dataset['stream']))];
  await keys.press('v');
  await keys.fill(field(page, 'Name for this page'), 'Shards');
  await keys.press('Enter', 'Escape');
  await keys.go('s', 'Servers');
  await keys.jump('shards', /^Shardssaved view/);
  await expect(page).toHaveURL(view);
  await expect(rows.first()).toHaveAttribute('data-stream', order[0]!);
  await expect(streamRow(page, 'APP', 'EVENTS')).toHaveCount(0);
});

journey('change the theme and the language', async ({ page, keys }) => {
  await keys.activate(button(page, /dark theme/i));
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await keys.reach(field(page, 'Language'));
  await keys.press('ArrowDown');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(field(page, '语言')).toBeFocused();
});

journey('go through the tabs of a stream to one of its consumers', async ({ page, keys, world }) => {
  await openStream(page, keys, 'INVOICES');
  await openTab(page, keys, 'Replicas');
  const leader = page.locator('[data-testid="copy-row"][data-role="leader"]');
  await expect(leader).toHaveAttribute('data-server', await holderOf(world.cluster, 'ORDERS', 'INVOICES'));
  await openTab(page, keys, 'Configuration');
  await expect(page.getByRole('main')).toContainText('invoices.>');
  await openTab(page, keys, 'Consumers');
  await keys.activate(page.getByTestId('consumer-row'));
  await expect(page.getByTestId('consumer-title')).toHaveText('print');
});

journey('find out in the placement matrix where a stream is, and why', async ({ page, keys }) => {
  await keys.go('p', /streams on/);
  await keys.press('/');
  await keys.type('RETURNS');
  await expect(page.getByTestId('placement-row')).toHaveCount(1);
  await keys.press('Enter');
  await expect(page.getByTestId('placement-matrix')).toBeFocused();
  const explanation = page.getByTestId('placement-explanation');
  await keys.press('ArrowDown');
  await expect(explanation).toHaveAttribute('data-server', 'n1');
  await keys.press('ArrowRight', 'ArrowRight');
  await expect(explanation).toHaveAttribute('data-server', 'n3');
  await expect(explanation).toContainText('Matches the stream’s placement');
});

journey('ask what stops if a server fails', async ({ page, keys }) => {
  await keys.go('w', 'Failure impact');
  await keys.reach(page.locator('[data-testid="what-if-server"][data-server="n3"] input'));
  await keys.press('Space');
  await expect(page.getByTestId('what-if')).toHaveAttribute('data-servers', 'n3');
  await keys.activate(page.getByRole('row').filter({ has: link(page, /RETURNS/) }));
  await expect(page.getByTestId('stream-title')).toContainText('RETURNS');
});
