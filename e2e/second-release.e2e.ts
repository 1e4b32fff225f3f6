import { clusterWith } from '#testing/released.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { releasedPath, releasedText } from '#testing/second-release.ts';
import { expect, test } from './pages/test.ts';
import { goTo } from './support/console.ts';
import { startFrameService } from './support/frame-tokens.ts';
import { embed, startHost } from './support/host.ts';
import { leaveStorage } from './support/released-storage.ts';

const orders = { name: 'ORDERS', created: 1_798_628_310_172, holders: ['n1', 'n2', 'n3'] };

test('what the second release saved in the browser is still available', async ({ page, start }) => {
  const cluster = clusterWith(3, [orders]);
  nodeOf(cluster, 'n1').id = 'ND4DNEYAYYD2UV57XTDK34DTJV6AOTHLOSJMULRWSQ6VVBHKF7GLKA2R';
  nodeOf(cluster, 'n3').up = false;
  const world = await start(cluster);
  await leaveStorage(page, world.url, releasedText);
  await page.goto(world.demoUrl);
  await page.getByRole('combobox', { name: '语言' }).selectOption('en');
  await page.getByRole('button', { name: /admin/i }).click();
  await expect(page.getByTestId('overview-sentence')).toBeVisible();

  await goTo(page, 'overview?incident=serverDown%3An3');
  await expect(page.getByText(/Acknowledged.* by admin/).first()).toBeVisible();
  await expect(page.getByLabel('How the servers are run').first()).toHaveValue('kubernetes');
  await goTo(page, 'servers');
  await expect(page.getByRole('columnheader', { name: 'Slow consumers' })).toBeAttached();
  await page.getByRole('button', { name: 'Views' }).click();
  await page.getByRole('link', { name: 'Morning' }).click();
  await expect(page).toHaveURL(/streams\?filter=ORD$/);
  await goTo(page, 'expected');
  await expect(page.getByTestId('expected-saved')).toContainText('by admin');
  await expect(page.getByTestId('expected-row').filter({ hasText: 'ORDERS / worker' })).toBeVisible();
  await goTo(page, 'activity');
  await expect(page.locator('[data-testid="change-row"][data-state="verified"]')).toHaveCount(5);
  await goTo(page, 'streaming');
  await expect(page.getByLabel('WebSocket URLs')).toHaveValue('ws://127.0.0.1:29916');
  await goTo(page, 'create/stream?account=APP&step=essentials');
  await expect(page.getByTestId('wizard-step').getByLabel('Name', { exact: true })).toHaveValue('NEXT');
});

test('a host with the SDK of the second release is served', async ({ page, start }) => {
  const world = await start(clusterWith(3, [orders]));
  const host = await startHost(releasedPath('conclave-embed.js'));
  try {
    const service = await startFrameService(world.serviceOptions('admin'), host.origins);
    const asked: string[] = [];
    const { frame, call, state, route, audits, errors } = await embed(page, host, {
      src: service.url,
      route: '/streams',
      scopes: ['read', 'stepdown'],
      getToken: () => service.issue(),
      confirmAction: ({ action }) => asked.push(action) > 0,
    });
    await frame.getByRole('link', { name: 'ORDERS' }).click();
    await expect.poll(route).toBe('/streams/APP/ORDERS');
    await expect.poll(state).toBe('live');
    await frame.getByRole('button', { name: 'Actions', exact: true }).click();
    await frame.getByRole('menuitem', { name: /^Step down/ }).click();
    await frame
      .getByRole('dialog')
      .getByRole('button', { name: /^Step down/ })
      .click();
    await expect.poll(() => audits.at(-1)).toMatchObject({ action: 'streamStepDown' });
    expect(asked).toEqual(['streamStepDown']);
    await page.keyboard.press('Escape');
    await call('navigate', '/consumers');
    await expect(frame.getByRole('heading', { level: 1 })).toHaveText(/Consumers/);
    await call('setTheme', 'dark');
    await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark');
    await call('setLocale', { lang: 'zh-CN' });
    await expect(frame.locator('html')).toHaveAttribute('lang', 'zh-CN');
    expect(errors).toEqual([]);
  } finally {
    await host.close();
  }
});
