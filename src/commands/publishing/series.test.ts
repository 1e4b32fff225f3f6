import { describe, expect, it } from 'vitest';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { PublishManyArgs } from '#domain/publishing/publish.ts';
import { sleep } from '#lib/waiting.ts';
import { replyOf } from '#testing/command-session.ts';
import { FakeLink, FakeLinkClock } from '#testing/fakes/fake-link.ts';
import { subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { publishMany } from './series.ts';

const info = { config: { name: 'S', subjects: ['s.*'] }, state: { messages: 0 }, created: '2026-01-01T00:00:00Z' };

/** A series whose stream is played by the test. */
async function series(change: Partial<PublishManyArgs>) {
  const [clock, link, stop] = [new FakeLinkClock(), new FakeLink(), new AbortController()];
  const sent: { body: string; reply: string }[] = [];
  const publish = (_: string, body: Uint8Array, { reply }: { reply: string }) =>
    sent.push({ body: new TextDecoder().decode(body), reply });
  Object.defineProperty(link, 'native', { value: { publish } });
  const transport = {
    state: 'live',
    link,
    inbox: () => subject('_INBOX', String(sent.length)),
  } as unknown as Transport;
  const senders = { own: () => transport, ask: () => Promise.resolve(replyOf(info)) };
  const deps = { clock, senders, audited: {}, apiPrefix: () => ['$JS', 'API'] } as unknown as PipelineDeps;
  const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
  const args = { stream, subject: 's.{{n}}', body: '№{{n}}', headers: [], id: null, from: 1, count: 1e4, every: 0 };
  const begin = publishMany(deps, { ...args, ...change }, {} as QueryingPage);
  if (!begin.ok) expect.unreachable();
  const job = begin.value({ signal: stop.signal, changed: () => undefined, pause: (ms) => sleep(clock, ms) });
  const end = job.run();
  await clock.pass(0);
  const answer = (at: number, reply: object = { stream: 'S', seq: at + 1 }) =>
    link.deliver(sent[at]!.reply, JSON.stringify(reply));
  let answered = 0;
  /** Acknowledges all that is on its way after so long. Resolves with how many are on their way then. */
  const acknowledge = async (after: number) => {
    await clock.pass(after);
    for (; answered < sent.length; answered += 1) answer(answered);
    await clock.pass(0);
    return sent.length - answered;
  };
  return { clock, link, stop, sent, end, answer, acknowledge, report: () => job.report(0).report };
}

describe('a series', () => {
  it('has more on its way while the stream keeps up, and sends each message once and in order', async () => {
    const { sent, end, acknowledge, report } = await series({});
    const onTheirWay = [sent.length];
    while (onTheirWay.at(-1) !== 0) onTheirWay.push(await acknowledge(10));
    expect([onTheirWay[0], Math.max(...onTheirWay) > 1500, Math.max(...onTheirWay) <= 2048]).toEqual([64, true, true]);
    expect(sent.map(({ body }) => body)).toEqual(Array.from({ length: 1e4 }, (_, at) => `№${at + 1}`));
    expect([await end, report()]).toMatchObject([null, { sent: 1e4, stored: 1e4, next: 10_001 }]);
  });

  it('has few on its way again once the stream is slow', async () => {
    const { acknowledge } = await series({});
    for (let round = 0; round < 3; round += 1) await acknowledge(10);
    expect(await acknowledge(10)).toBeGreaterThan(500);
    for (let round = 0; round < 3; round += 1) await acknowledge(2000);
    expect(await acknowledge(2000)).toBe(64);
  });

  it('counts each message once, by its own first answer', async () => {
    const { clock, link, end, answer, report } = await series({ count: 6 });
    answer(4);
    answer(4);
    answer(0, { stream: 'S', seq: 1, duplicate: true });
    answer(1, { error: { code: 503, err_code: 10077, description: 'full' } });
    answer(1);
    answer(2, { stream: 'OTHER', seq: 1 });
    await clock.pass(5000);
    answer(3);
    const counts = { sent: 6, stored: 2, duplicates: 1, notStored: 1, unknown: 3, refusal: 'full' };
    expect([await end, report()]).toMatchObject([null, counts]);
    expect([link.listeners, link.subscriptions.size, clock.timers]).toEqual([0, 0, 0]);
  });

  it('that gives up says so, also if later messages turn out to be stored', async () => {
    const { clock, sent, end, answer, report } = await series({});
    for (let at = 0; at < 50; at += 1) answer(at, { error: { code: 503, err_code: 10077, description: 'full' } });
    await clock.pass(0);
    for (let at = 50; at < sent.length; at += 1) answer(at);
    expect([await end, report()]).toMatchObject([{ kind: 'refused' }, { sent: 64, stored: 14, notStored: 50 }]);
  });

  it('that gives up would go on after the last message that may be stored', async () => {
    const { clock, end, answer, report } = await series({ from: 101 });
    for (let at = 10; at < 64; at += 1) answer(at, { error: { code: 503, err_code: 10077, description: 'full' } });
    await clock.pass(0);
    for (let at = 0; at < 10; at += 1) answer(at);
    await end;
    expect(report()).toMatchObject({ sent: 64, stored: 10, next: 111, left: 9990 });
  });

  it('with one message ID sends a message only when the one before is acknowledged', async () => {
    const { sent, acknowledge } = await series({ id: 'same' });
    expect([sent.length, await acknowledge(10), await acknowledge(10)]).toEqual([1, 1, 1]);
  });

  it('goes on after an election has lost all that was on its way', async () => {
    const { clock, end, acknowledge, report } = await series({ count: 100 });
    await clock.pass(5000);
    for (let round = 0; round < 20; round += 1) await acknowledge(500);
    expect([await end, report()]).toMatchObject([null, { sent: 100, stored: 36, unknown: 64 }]);
  });

  it('that is stopped sends no more, and ends when all that it has sent is accounted for', async () => {
    const { link, stop, sent, end, answer, report } = await series({});
    stop.abort();
    for (let at = 0; at < 60; at += 1) answer(at);
    link.end();
    await end;
    expect([sent.length, report()]).toMatchObject([64, { sent: 64, stored: 60, unknown: 4, next: 65 }]);
  });
});
