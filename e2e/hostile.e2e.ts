import { askAs } from '#testing/account-api.ts';
import { expectUnhurt, screens } from './pages/unhurt.ts';
import { openStreamTab } from './support/action-menu.ts';
import { goTo, openDemo } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld } from './support/world.ts';

test('the most hostile stream and consumer that a real server accepts render as text on desktop and phone', async ({
  page,
}) => {
  // A name can be up to 255 bytes of anything but spaces, dots, wildcards, slashes and NUL.
  const name = `<svg\u202eonload="conclaveHurt=1"\u0007\u200b${'W'.repeat(200)}`;
  const shown = '<svg\\u202eonload="conclaveHurt=1"\\u0007';
  const markup = '<img src=x onerror="window.conclaveHurt=1">\u202e';
  const subject = '<script>conclaveHurt=1</script>\u202e';
  const config = {
    name,
    subjects: [subject, `${'S'.repeat(4000)}.>`],
    description: markup + 'D'.repeat(4096 - Buffer.byteLength(markup)),
    metadata: { [markup]: markup + 'M'.repeat(4096) },
    num_replicas: 3,
  };
  const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
  try {
    const { cluster } = world;
    const ask = (what: string, body: unknown) => askAs(cluster, 'orders', what, body);
    expect(await ask(`STREAM.CREATE.${name}`, config)).toMatchObject({ config: { name } });
    const consumer = { stream_name: name, config: { durable_name: name, description: markup, ack_policy: 'explicit' } };
    expect(await ask(`CONSUMER.DURABLE.CREATE.${name}.${name}`, consumer)).toMatchObject({ name });

    await page.setViewportSize({ width: 1440, height: 1200 });
    await openDemo(page, world);
    for (const width of [1440, 390]) {
      await page.setViewportSize({ width, height: 1200 });
      for (const screen of screens) {
        await goTo(page, screen);
        await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
        await expectUnhurt(page);
      }
      await goTo(page, `streams/ORDERS/${encodeURIComponent(name)}`);
      await expect(page.getByTestId('stream-title')).toContainText(shown);
      await expect(page.getByTestId('consumer-row')).toContainText(shown.slice(0, 30), { timeout: 15_000 });
      await openStreamTab(page, 'Configuration');
      await expect(page.getByText(/<img src=x onerror=.*DDD/)).toBeVisible();
      await expect(page.getByText('<script>conclaveHurt=1</script>\\u202e')).toBeVisible();
      await expectUnhurt(page);
    }
  } finally {
    await world.dispose();
  }
});
