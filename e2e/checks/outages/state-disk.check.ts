import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { choosePort } from '#scripts/cluster/ports.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { chooseTriage } from '#e2e/support/action-menu.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { goTo } from '#e2e/support/console.ts';
import { signInAs } from '#e2e/support/people.ts';
import { afterServices, clientUrl, startService } from '#e2e/support/service.ts';
import { ask, signIn, type RequestHeaders } from '#e2e/support/service-client.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { smallDisk } from './small-disk.ts';

const patient = { timeout: 60_000 };
const title = 'The Conclave service cannot write its state folder';

const cases = [
  ['EROFS', 'alone'],
  ['ENOSPC', 'in a thread'],
] as const;

for (const [code, place] of cases) {
  test(`a state disk that fails with ${code} locks nobody out, also at the start: ${place}`, async ({ page }, info) => {
    test.setTimeout(400_000);
    const world = await startWorld({ fill: false, websocket: false, names: ['n1', 'n2', 'n3'] });
    const [disk, receiver] = [await smallDisk(), await startReceiver()];
    afterServices(() => Promise.all([world.dispose(), receiver.close()]).then(() => disk.dispose()));
    const stateFolder = join(disk.path, 'state');
    writeFileSync(info.outputPath('url'), receiver.url);
    writeFileSync(info.outputPath('down.json'), JSON.stringify({ url: `127.0.0.1:${await choosePort()}` }));
    const others = place === 'alone' ? [] : ['--context', info.outputPath('down.json')];
    const service = await startService({
      urls: world.cluster.servers.map(clientUrl),
      login: world.cluster.logins.admin,
      args: ['--state', stateFolder, '--webhook-file', info.outputPath('url'), ...others],
    });
    const open = () => signInAs({ url: service.url, stateFolder }, 'viewer');
    const statusOf = async (headers: RequestHeaders) => (await ask(service, 'GET', '/session', headers)).status;
    const alerts = () => receiver.accepted().filter((message) => message.title.includes(title));
    const saved = (folder: string) =>
      readdirSync(join(stateFolder, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => /\.jsonl?$/.test(name))
        .map((name) => readFileSync(join(stateFolder, folder, name), 'utf8'))
        .join();
    await page.goto(service.address);
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'ok', patient);
    const earlier = await open();

    await disk.fail(code);
    const meanwhile = await open();
    const metrics = async () =>
      (await ask(service, 'GET', '/metrics', meanwhile)).body.replaceAll('{context="admin"}', '');
    await ask(service, 'DELETE', '/session', earlier);
    expect([await statusOf(earlier), await statusOf(meanwhile)]).toEqual([401, 200]);
    await expect.poll(alerts, patient).toHaveLength(1);
    expect(await metrics()).toContain('conclave_state_failing 1');
    await page.getByRole('link', { name: title }).first().click();
    await chooseTriage(page, 'Acknowledge');
    await expect(page.getByText(/Acknowledged .* by/).first()).toBeVisible();
    await expectClean(page);
    await goTo(page, 'meta');
    await page.getByRole('button', { name: 'Step down…' }).click();
    await page.getByRole('button', { name: /^Step down n/ }).click();
    await expect(page.getByTestId('outcome')).toContainText('The audit entry could not be saved');

    await disk.repair();
    await expect.poll(metrics, patient).toContain('conclave_state_failing 0');
    await expect.poll(() => saved('audit'), patient).toContain('auditNotSaved');
    expect(saved('documents')).toContain('acknowledged');
    await expect.poll(() => alerts().at(-1)?.status, { timeout: 180_000 }).toBe('resolved');

    await service.stop();
    await disk.fail(code);
    await service.start();
    const late = await signIn(service, service.address);
    expect(await Promise.all([earlier, meanwhile, late].map(statusOf))).toEqual([401, 200, 200]);
    if (code === 'EROFS') await expect(open()).rejects.toThrow('is full or read-only');
    await expect.poll(() => alerts().at(-1)?.status, patient).not.toBe('resolved');
    await disk.repair();
    await expect.poll(metrics, patient).toContain('conclave_state_failing 0');
    expect(await statusOf(await open())).toBe(200);
    expect(service.output()).not.toContain('Internal error');
  });
}
