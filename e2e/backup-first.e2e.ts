import { readFile } from 'node:fs/promises';
import { request } from '#scripts/cluster/request.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ line: '2.14', names: ['n1', 'n2', 'n3'], fill: false });
});
test.afterAll(() => world.dispose());

test(
  'an R1 stream is backed up before it is scaled, and the backup is saved if data is missing',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(180_000);
    const { cluster } = world;
    await createStream(cluster, { name: 'ONLY', subjects: ['ONLY.>'] });
    const reader = { durable_name: 'READER', ack_policy: 'explicit' };
    const saveReader = (config: object) =>
      askApp(cluster, 'CONSUMER.CREATE.ONLY.READER', { stream_name: 'ONLY', config });
    await saveReader(reader);
    for (let sent = 0; sent < 20; sent += 1)
      await request(cluster.server('n1').clientPort, cluster.logins.app, 'ONLY.x', { sent });

    await openDemo(page, world);
    await goTo(page, 'streams/APP/ONLY');
    await chooseAction(page, 'Scale…');
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByText(/backup stream ONLY/)).toBeVisible();
    await expectCleanAtRest(page);
    await addConnection(page, 'APP', cluster.logins.app);
    await expect(dialog).toContainText('Conclave backs up the stream first.');

    // The consumer expires while the request is held back, so it is gone without anybody's request, as after a crash.
    const [engine] = page.workers();
    const held = await engine!.evaluateHandle(() => {
      const gate = { isReached: false, ...Promise.withResolvers<null>() };
      const send = Reflect.get(WebSocket.prototype, 'send');
      WebSocket.prototype.send = function (this: WebSocket, data: Uint8Array<ArrayBuffer>) {
        if (new TextDecoder().decode(data).includes('STREAM.UPDATE.')) {
          gate.isReached = true;
          const copy = data.slice();
          void gate.promise.then(() => send.call(this, copy));
        } else send.call(this, data);
      };
      return gate;
    });
    const saving = page.waitForEvent('download', { timeout: 120_000 });
    await dialog.getByRole('button', { name: /^Scale to R/ }).click();
    await expect.poll(() => held.evaluate(({ isReached }) => isReached)).toBe(true);
    await saveReader({ ...reader, inactive_threshold: 1e6 });
    const names = () => request(cluster.server('n1').clientPort, cluster.logins.app, '$JS.API.CONSUMER.NAMES.ONLY');
    await expect.poll(names).toMatchObject({ total: 0 });
    await held.evaluate(({ resolve }) => resolve(null));
    const saved = await saving;
    await expect(dialog.getByTestId('offered-backup')).toContainText(saved.suggestedFilename());
    expect(await readFile(await saved.path(), 'latin1')).toContain('"messages":20');
    await expectCleanAtRest(page);
  },
);
