import { existsSync, mkdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '#lib/result.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { replacementsDone, unfinishedSuffix } from '#service/state/put-file.ts';
import { noSessionFor } from './announcer.ts';
import type { WebhookFormat } from './formats.ts';
import { readWebhookState, Webhook } from './webhook.ts';

/** Resolves when it has reported that there is no session. */
async function aFiringWebhook(format: WebhookFormat, stateFolder = temporaryFolder()) {
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  const [clock, warn] = [fakeClock(), vi.fn()];
  const endpoint = () => ok({ url: new URL(receiver.url), authorization: null });
  const webhook = new Webhook(await readWebhookState(stateFolder, warn), {
    setup: { endpoint, format, level: 'critical', link: null },
    stateFolder,
    clock,
    origin: { url: () => 'http://console.test', tag: { id: 'prod', label: null }, targetName: 'prod' },
    situation: () => ({ view: null, failure: null }),
    terminal: { say: vi.fn(), warn, explain: vi.fn() },
    onError: (error) => expect.unreachable(String(error)),
  });
  onTestFinished(() => webhook.stop());
  webhook.start();
  await clock.advance(noSessionFor);
  await expect.poll(() => webhook.attempts.success).toBe(1);
  return { receiver, clock, warn };
}

it('repeats an open alert to Alertmanager, with a later end', async () => {
  const { receiver, clock } = await aFiringWebhook('alertmanager');
  await clock.advance(60_000 - noSessionFor);
  await expect.poll(() => receiver.requests).toHaveLength(2);
  const [first, second] = receiver.accepted().flat();
  expect(second).toEqual({ ...first, endsAt: new Date(clock.now() + 600_000).toISOString() });
});

it('sends from memory while its file cannot be written, and writes it once it can', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'webhook.json');
  mkdirSync(`${file}${unfinishedSuffix}`);
  const { clock, warn } = await aFiringWebhook('json', folder);
  await replacementsDone(folder);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('cannot be written')]]);
  rmdirSync(`${file}${unfinishedSuffix}`);
  await clock.advance(60_000);
  await replacementsDone(folder);
  expect(existsSync(file)).toBe(true);
  expect((await readWebhookState(folder, warn)).announced).toHaveLength(1);
});
