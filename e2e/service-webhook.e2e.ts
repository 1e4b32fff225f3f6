import { writeFileSync } from 'node:fs';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { expect, test } from './pages/test.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { waitForHealthy } from './support/console.ts';
import { startService } from './support/service.ts';
import { ask, signIn } from './support/service-client.ts';

const failing = 'The webhook is failing';

test(
  'the overview tests the webhook and shows its failure, and a wall has no button',
  { tag: '@verify' },
  async ({ page, start }, info) => {
    const receiver = await startReceiver();
    try {
      writeFileSync(info.outputPath('url'), receiver.url);
      const args = ['--webhook-file', info.outputPath('url')];
      const service = await startService({ ...(await start(demoCluster())).serviceOptions('admin'), args });
      await page.goto(service.address);
      await waitForHealthy(page);
      const line = page.getByTestId('webhook');
      const button = line.getByRole('button', { name: 'Send test message' });
      await expect(line).toContainText('Nothing delivered yet');

      receiver.responses.next.push(404);
      await button.click();
      await expect(line.getByRole('status')).toHaveText('The test message was not delivered.');
      await expect(page.getByText(failing).locator('..')).toContainText('The receiver responded with HTTP 404.');
      await page.mouse.move(0, 0);
      await expectCleanInBothThemes(page);

      await button.click();
      await expect(line.getByRole('status')).toHaveText('The receiver accepted the test message.');
      await expect(page.getByText(failing)).toBeHidden();
      expect(receiver.accepted()).toMatchObject([{ status: 'test', title: 'Test message from Conclave' }]);
      expect(service.output()).toContain(failing);
      expect(`${service.output()} ${await page.content()}`).not.toContain(receiver.secret);

      await page.goto(`${service.url}/wall.html#/c/C1/overview`);
      await expect(line).toContainText('Last delivery');
      await expect(button).toHaveCount(0);
      await service.stop();
      await expect(line).toHaveText('The state of the webhook is unknown.', { timeout: 30_000 });
    } finally {
      await receiver.close();
    }
  },
);

test('without a webhook the overview says so, and only a signed-in browser gets metrics', async ({ page, start }) => {
  const service = await startService((await start(demoCluster())).serviceOptions('admin'));
  await page.goto(service.address);
  await expect(page.getByTestId('webhook')).toContainText('start the service with --webhook-file');

  const { cookie } = await signIn(service, service.address);
  const typed = await ask(service, 'GET', '/metrics', { cookie, 'sec-fetch-site': 'none' });
  expect(typed.body).toContain('conclave_connected ');
  const refused = [{}, { authorization: 'Bearer null' }, { cookie, 'sec-fetch-site': 'same-site' }];
  for (const headers of refused) expect((await ask(service, 'GET', '/metrics', headers)).status).toBe(401);
  expect((await ask(service, 'POST', '/webhook', { cookie, origin: 'http://127.0.0.1:1' })).status).toBe(403);
});
