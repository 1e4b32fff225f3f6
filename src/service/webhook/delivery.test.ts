import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { noSessionFor } from './announcer.ts';
import { formatMessage } from './formats.ts';
import { messageOf } from './message.ts';
import { post, responseTimeout } from './post.ts';
import { Reports } from './reports.ts';
import { readWebhookSetup } from './setup.ts';
import { readWebhookState, Webhook } from './webhook.ts';

const now = localMs(1_700_000_000_000);
const origin = { url: () => 'http://console.test', tag: { id: 'prod', label: null }, targetName: 'prod' };
const report = new Reports(origin).noSession(now, null);
const onError = (error: unknown) => expect.unreachable(String(error));
const patient = { timeout: 30_000 };

async function aReceiver() {
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  return receiver;
}

describe('a request', () => {
  const request = { id: 'a-firing', body: '{}' };

  it('carries the id and the authorization, and succeeds only with 2xx, without following a redirect', async () => {
    const { url, responses, requests } = await aReceiver();
    const send = () => post({ url: new URL(url), authorization: 'Bearer t' }, request, fakeClock());
    responses.next.push(204, 500, 307);
    expect([await send(), await send(), await send()]).toEqual([
      null,
      { kind: 'status', status: 500 },
      { kind: 'redirect', status: 307 },
    ]);
    expect(requests).toHaveLength(3);
    expect(requests[0]!.headers).toMatchObject({ authorization: 'Bearer t', 'idempotency-key': 'a-firing' });
  });

  it.each([
    ['30', 30_000],
    ['Wed, 21 Oct 2015 07:28:45 GMT', 45_000],
    ['Wed, 21 Oct 2015 07:00:00 GMT', undefined],
    ['86400', 900_000],
    ['soon', undefined],
  ])('reads Retry-After: %s', async (text, retryAfter) => {
    const { url, responses } = await aReceiver();
    responses.usual = 429;
    responses.headers = { 'Retry-After': text, Date: 'Wed, 21 Oct 2015 07:28:00 GMT' };
    const failure = await post({ url: new URL(url), authorization: null }, request, fakeClock());
    expect(failure).toEqual({ kind: 'status', status: 429, retryAfter });
  });

  it('times out', async () => {
    const { url, responses } = await aReceiver();
    const clock = fakeClock();
    responses.next.push(null);
    const sent = post({ url: new URL(url), authorization: null }, request, clock);
    await clock.advance(responseTimeout);
    expect(await sent).toEqual({ kind: 'timeout' });
  });
});

describe('the formats', () => {
  const firing = messageOf('a', 'firing', report);

  it('give Alertmanager the same labels twice, and an end that is ten minutes ahead until it is real', () => {
    const resolved = { ...messageOf('a', 'resolved', report), end: '2023-11-14T23:00:00.000Z' };
    const [start, end] = [firing, resolved].map(
      (message) => JSON.parse(formatMessage('alertmanager', message, now)) as [{ labels: object }],
    );
    expect(start).toMatchObject([{ labels: { severity: 'critical' }, endsAt: '2023-11-14T22:23:20.000Z' }]);
    expect(end).toMatchObject([{ startsAt: report.start, endsAt: resolved.end }]);
    expect(end![0].labels).toEqual(start![0].labels);
  });

  it('keep names from mentioning, linking or formatting in a chat', () => {
    const name = '``` <!channel> @all\n[x](https://a.test) &';
    const hostile = { ...firing, title: name, cluster: name, evidence: name, steps: [name] };
    const { text } = JSON.parse(formatMessage('slack', hostile, now)) as { text: string };
    expect(text).not.toMatch(/<!|@all|https:\/\//);
    expect(text.replace(/```\n[^`]*\n```/, 'BLOCK').replace(/`[^`\n]*`/, 'CODE')).toBe(
      'P1: CODE\nBLOCK\nSince 2023-11-14 22:13:20 UTC. <http://console.test/|Open in Conclave>',
    );
  });
});

describe('the options', () => {
  const env = { CONCLAVE_WEBHOOK_URL: 'https://hooks.test/s3cr3t' };

  it.each([
    [{ 'webhook-file': 'https://hooks.test/s3cr3t' }, {}, 'readable file'],
    [{ 'webhook-auth-file': 'Bearer s3cr3t' }, env, 'readable file'],
    [{}, { CONCLAVE_WEBHOOK_URL: 'hooks.test/s3cr3t' }, 'URL is invalid'],
    [{}, { CONCLAVE_WEBHOOK_URL: 'https://a:s3cr3t%@hooks.test' }, 'URL is invalid'],
    [{}, { ...env, CONCLAVE_WEBHOOK_AUTH: 'Bearer\ns3cr3t' }, 'authorization is invalid'],
    [{ 'webhook-link': 'http://localhost:4280/#code=s3cr3t' }, env, '--webhook-link'],
    [{ 'webhook-format': 's3cr3t' }, env, '--webhook-format'],
    [{ 'webhook-level': 'P3' }, env, '--webhook-level'],
    [{ 'webhook-format': 'slack' }, {}, 'needs a webhook'],
  ])('refuse %j with %j, without quoting it', (flags, variables, problem) => {
    const result = JSON.stringify(readWebhookSetup(flags, variables));
    expect(result).toContain(problem);
    expect(result).not.toContain('s3cr3t');
  });
});

it('a message that is owed outlives the service, and goes to the URL that the file has by then', async () => {
  const [first, second] = [await aReceiver(), await aReceiver()];
  const [stateFolder, clock] = [temporaryFolder(), fakeClock()];
  const file = join(temporaryFolder(), 'url');
  writeFileSync(file, `${first.url}\n`);
  const setup = readWebhookSetup({ 'webhook-file': file }, {});
  if (!setup.ok || setup.value === null) throw new Error('no setup');
  const warn = vi.fn();
  const deps = {
    ...{ setup: setup.value, stateFolder, clock, origin },
    situation: () => ({ view: null, failure: null }),
    terminal: { say: vi.fn(), warn, explain: vi.fn() },
    onError,
  };
  first.responses.usual = 503;
  const before = new Webhook(await readWebhookState(stateFolder, warn), deps);
  before.start();
  await clock.advance(noSessionFor);
  await vi.waitFor(() => expect(before.status).toMatchObject({ isFailing: true, waiting: 1 }), patient);
  await before.stop();
  expect(warn.mock.calls).toEqual([['The webhook is failing. The receiver responded with HTTP 503.']]);

  writeFileSync(file, second.url);
  const after = new Webhook(await readWebhookState(stateFolder, warn), deps);
  after.start();
  await vi.waitFor(() => expect(after.status).toMatchObject({ isFailing: false, waiting: 0 }), patient);
  await clock.advance(2 * noSessionFor);
  await after.stop();
  expect(after.status.waiting).toBe(0);
  expect(second.accepted()).toEqual([first.requests[0]!.body]);
});
