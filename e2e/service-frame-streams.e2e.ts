import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { Scope } from '#domain/session/access/scopes.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { chooseAction } from './support/action-menu.ts';
import { pressEnter } from './support/console.ts';
import { startFrameService } from './support/frame-tokens.ts';
import { embed, startHost, type EmbedOptions, type Host } from './support/host.ts';
import { clientUrl } from './support/service.ts';
import { addFilter, messagesMenuItem } from './support/messages.ts';
import { expect, test } from './support/test.ts';

const patient = { timeout: 120_000 };

let cluster: Cluster;
let host: Host;

test.beforeEach(async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], websocket: false });
  await cluster.waitUntilHealthy();
  host = await startHost();
});
test.afterEach(async () => {
  await host.close();
  await cluster.dispose();
});

async function openAsTenant(page: Page, route: string, scope: Scope, more: Partial<EmbedOptions> = {}) {
  const options = { urls: cluster.servers.map(clientUrl), login: cluster.logins.admin };
  const service = await startFrameService(options, host.origins);
  const scopes = ['read', scope] as const;
  const getToken = () => service.issue({ account: 'APP', scopes });
  return embed(page, host, { src: service.url, route, scopes, getToken, ...more });
}

test('a tenant searches a subject up to a time, and saves every byte', async ({ page }) => {
  await createStream(cluster, { name: 'LOG', subjects: ['log.*'] });
  await publishAsApp(cluster, 'log.other', 'needle');
  const app = await connectAs(cluster, 'app');
  const bodies = [
    ...[Buffer.from('\xff\0needle\xc3', 'latin1'), Buffer.from('needle'.padStart(1_000_000, 'x')), Buffer.alloc(0)],
    ...Array.from({ length: 2000 }, (_, at) => Buffer.from(String(at))),
  ];
  for (const body of bodies) await app.jetstream().publish('log.wanted', body, retryingPublishOptions);
  await app.close();
  const { frame } = await openAsTenant(page, '/streams/APP/LOG/messages?find=on', 'messages');
  await expect(frame.getByTestId('message-row').first()).toBeVisible(patient);
  await addFilter(frame, 'To', new Date().toISOString());
  await addFilter(frame, 'Subject', 'log.wanted');
  await publishAsApp(cluster, 'log.wanted', 'a late needle');
  await addFilter(frame, 'Text', 'needle');
  await expect(frame.getByTestId('search-status')).toContainText(/^2 matches.*Read 2,003 messages/, patient);

  const status = frame.getByTestId('save-status');
  await frame.getByRole('button', { name: 'Remove Text' }).click();
  await (await messagesMenuItem(frame, 'Save range as JSON lines')).click();
  await status.getByRole('button', { name: 'Stop' }).press('Enter');
  await expect(status).toContainText(/incomplete.*to 2,004 have not been read/);
  const download = page.waitForEvent('download', patient);
  await status.getByRole('button', { name: 'Continue' }).press('Enter');
  const lines = (await readFile(await (await download).path(), 'utf8')).trimEnd().split('\n');
  expect(JSON.parse(lines.pop()!)).toMatchObject({ summary: { complete: true, messages: 2003 } });
  const saved = lines.map((line) => JSON.parse(line) as { body?: string; body_base64?: string });
  expect(saved.map(({ body = '', body_base64 }) => body_base64 ?? Buffer.from(body).toString('base64'))).toEqual(
    bodies.map((body) => body.toString('base64')),
  );
});

test('a tenant purges its streams in one run, which its host confirms once', async ({ page }) => {
  for (const name of ['A', 'B']) {
    await createStream(cluster, { name, subjects: [name] });
    await publishAsApp(cluster, name, 'one');
  }
  const asked: string[] = [];
  const confirmAction: EmbedOptions['confirmAction'] = ({ summary }) => asked.push(summary) > 0;
  const { frame, audits } = await openAsTenant(page, '/streams', 'stream-delete', { confirmAction });
  await expect(frame.getByTestId('stream-row')).toHaveCount(2, patient);
  await frame.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
  await chooseAction(frame, 'Purge…');
  await frame.getByLabel('Confirmation').fill('purge 2');
  await pressEnter(frame.getByRole('button', { name: 'Purge 2 streams' }));
  await expect(frame.getByRole('dialog')).toContainText('Finished: 2 of 2 done.', patient);
  expect(asked).toEqual([expect.stringMatching(/2 messages are lost.*Streams: APP\/A, APP\/B\.$/)]);
  await expect
    .poll(() => audits.filter(({ phase }) => phase === 'result'))
    .toMatchObject(['APP/A', 'APP/B'].map((target) => ({ actor: 'alice', target, outcome: 'verified' })));
  expect((await askApp(cluster, 'STREAM.INFO.B'))['state']).toMatchObject({ messages: 0 });
});
