import { gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { FakeDial, FakeLink, FakeLinkClock, settle } from '#testing/fakes/fake-link.ts';
import { ReconnectingTransport } from './reconnecting-transport.ts';
import { Reconnector } from './reconnector.ts';
import { subject } from './subject.ts';
import type { Reply } from './transport.ts';

const gzip = { headerBlock: new TextEncoder().encode('NATS/1.0\r\nContent-Encoding: gzip\r\n\r\n') };
const question = subject('question');
let clock: FakeLinkClock;
let dial: FakeDial;
let link: FakeLink;
let keeper: Reconnector;
let session: ReconnectingTransport;
beforeEach(async () => {
  clock = new FakeLinkClock();
  dial = new FakeDial();
  link = new FakeLink('a');
  dial.outcomes.push(link);
  keeper = new Reconnector({
    urls: ['a'],
    dial: dial.dial,
    clock,
    dialTimeoutMs: 2000,
    slowDialTimeoutMs: 6000,
    pingIntervalMs: 1_000_000,
  });
  session = new ReconnectingTransport({
    keeper,
    dialWith: () => dial.dial,
    clock,
    inboxPrefix: ['_INBOX_wall', 'x'],
    maxReplyBytes: 100,
  });
  await keeper.open();
});

const text = (reply: Reply) => new TextDecoder().decode(reply.payload);
const failed = (code: string) => ({ ok: false, error: { code } });

describe('a gather', () => {
  it('publishes once, with its own inbox under the prefix, and sets the header only for compressed replies', () => {
    void session.gather(question, '{"a":1}', { deadlineMs: 1000 });
    void session.gather(question, '', { deadlineMs: 1000, gzip: true });
    const [first, second] = link.published;
    expect(new TextDecoder().decode(first?.body)).toBe('{"a":1}');
    expect(first?.reply).toMatch(/^_INBOX_wall\.x\.[0-9a-f]{32}$/);
    expect(second?.reply).not.toBe(first?.reply);
    expect([first?.gzip, second?.gzip]).toEqual([false, true]);
  });

  it('waits until the deadline, and succeeds with fewer replies than expected', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000, expect: 3 });
    link.reply('one');
    await clock.pass(400);
    link.reply('two');
    await clock.pass(600);
    const gathered = await gathering;
    expect(gathered).toMatchObject({ ok: true, value: { complete: false, interrupted: false } });
    const replies = gathered.ok ? gathered.value.replies : [];
    expect(replies.map(text)).toEqual(['one', 'two']);
    expect(replies.map((reply) => reply.receivedAt)).toEqual([1_000_000, 1_000_400]);
    expect(gathered.ok && [gathered.value.startedAt, gathered.value.endedAt]).toEqual([1_000_000, 1_001_000]);
  });

  it('ends at the expected count and ignores later replies', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000, expect: 2 });
    link.reply('one');
    link.reply('two');
    link.reply('three');
    const gathered = await gathering;
    expect(gathered.ok && gathered.value.replies.map(text)).toEqual(['one', 'two']);
    expect(gathered).toMatchObject({ value: { complete: true } });
    expect(link.subscriptions.size).toBe(0);
  });

  it('ends when a predicate matches, which gets every reply in order of arrival', async () => {
    const seen: string[] = [];
    const gathering = session.gather(question, '', {
      deadlineMs: 1000,
      gzip: true,
      expect: (reply) => {
        seen.push(text(reply));
        return text(reply) === 'last';
      },
    });
    link.reply(gzipSync('first'), gzip);
    link.reply('last');
    expect(await gathering).toMatchObject({ ok: true, value: { complete: true } });
    expect(seen).toEqual(['first', 'last']);
  });

  it('ends after an optional quiet period, but never before the first reply', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000, quietMs: 150 });
    await clock.pass(500);
    link.reply('one');
    await clock.pass(149);
    link.reply('two');
    await clock.pass(150);
    const gathered = await gathering;
    expect(gathered.ok && gathered.value.replies).toHaveLength(2);
    expect(gathered.ok && gathered.value.endedAt).toBe(1_000_799);
  });

  it('ends with the replies so far when the caller signals that they are enough', async () => {
    const enough = new AbortController();
    const gathering = session.gather(question, '', { deadlineMs: 10_000, expect: 3, enough: enough.signal });
    link.reply('one');
    await clock.pass(400);
    enough.abort();
    link.reply('two');
    const gathered = await gathering;
    expect(gathered).toMatchObject({ ok: true, value: { complete: false, endedAt: 1_000_400 } });
    expect(gathered.ok && gathered.value.replies.map(text)).toEqual(['one']);
    expect(link.subscriptions.size).toBe(0);
  });

  it('times out without any reply, and the server is then pinged', async () => {
    link.answersPing = false;
    const gathering = session.gather(question, '', { deadlineMs: 1000 });
    await clock.pass(2000);
    expect(await gathering).toEqual(failed('timeout'));
    await clock.pass(2000);
    expect(session.state).toBe('stale');
  });

  it('hands over replies for 10 s after its end if asked to, and then closes its inbox', async () => {
    const taken: string[] = [];
    const late = { isPossible: () => true, take: (reply: Reply) => void taken.push(text(reply)) };
    const gathering = session.gather(question, '', { deadlineMs: 1000, late });
    link.reply('in time');
    await clock.pass(10_999);
    link.reply('late');
    await clock.pass(1);
    expect(await gathering).toMatchObject({ value: { replies: { length: 1 } } });
    expect(taken).toEqual(['late']);
    expect(link.subscriptions.size).toBe(0);
  });

  it('is interrupted if the link falls silent after some replies', async () => {
    link.answersPing = false;
    const gathering = session.gather(question, '', { deadlineMs: 1000 });
    link.reply('one');
    await clock.pass(2000);
    expect(await gathering).toMatchObject({ ok: true, value: { interrupted: true } });
  });

  it('is interrupted immediately when the connection is lost', async () => {
    const unresponsive = session.gather(question, '', { deadlineMs: 1000 });
    link.end();
    expect(await unresponsive).toEqual(failed('interrupted'));
  });

  it('keeps the replies received before the connection was lost, marked as interrupted', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000, expect: 2 });
    link.reply('one');
    link.end();
    expect(await gathering).toMatchObject({ ok: true, value: { interrupted: true, complete: false } });
  });

  it('is marked as interrupted if the connection was briefly stale, even if replies arrived', async () => {
    link.answersPing = false;
    void keeper.probe();
    const gathering = session.gather(question, '', { deadlineMs: 4000 });
    await clock.pass(2000);
    link.answersPing = true;
    link.pong();
    link.reply('one');
    await clock.pass(2000);
    expect(session.state).toBe('live');
    expect(await gathering).toMatchObject({ ok: true, value: { interrupted: true } });
  });

  it('fails without a connection instead of looking like no response', async () => {
    link.end();
    expect(await session.gather(question, '', { deadlineMs: 1000 })).toEqual(failed('notConnected'));
    session.close();
    expect(await session.gather(question, '', { deadlineMs: 1000 })).toEqual(failed('closed'));
  });

  it('ends when the connection is closed', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000 });
    session.close();
    expect(await gathering).toEqual(failed('closed'));
  });

  it('distinguishes no responders, permission errors and aborts', async () => {
    const nobody = session.gather(question, '', { deadlineMs: 1000 });
    link.reply('', { noResponders: true });
    expect(await nobody).toEqual(failed('noResponders'));

    const refused = session.gather(question, '', { deadlineMs: 1000 });
    link.deny('another');
    link.deny('question');
    expect(await refused).toEqual({ ok: false, error: { code: 'denied', operation: 'publish' } });

    const deaf = session.gather(question, '', { deadlineMs: 1000 });
    link.subscriptions.forEach((handler) => handler.denied());
    expect(await deaf).toEqual({ ok: false, error: { code: 'denied', operation: 'subscribe' } });

    const controller = new AbortController();
    const aborted = session.gather(question, '', { deadlineMs: 1000, signal: controller.signal });
    controller.abort();
    expect(await aborted).toEqual(failed('aborted'));
    const { signal } = controller;
    expect(await session.gather(question, '', { deadlineMs: 1000, signal })).toEqual(failed('aborted'));
    expect(link.subscriptions.size).toBe(0);
  });

  it("does not send a request that exceeds the server's size limit", async () => {
    expect(await session.gather(question, 'x'.repeat(1001), { deadlineMs: 1000 })).toEqual({
      ok: false,
      error: { code: 'requestTooLarge', limitBytes: 1000 },
    });
    expect(link.published).toEqual([]);
  });

  it('accepts replies that arrived by the deadline while the program was busy: timers run before sockets are read', async () => {
    const asking = session.request(question, '', { deadlineMs: 1000 });
    clock.after(1000, () => link.reply('in time'));
    await clock.pass(1000);
    const reply = await asking;
    expect(reply.ok && text(reply.value)).toBe('in time');
    const quiet = session.gather(question, '', { deadlineMs: 5000, quietMs: 100 });
    link.reply('one');
    clock.after(100, () => link.reply('two'));
    clock.after(201, () => link.reply('three'));
    await clock.pass(1000);
    const gathered = await quiet;
    expect(gathered.ok && gathered.value.replies.map(text)).toEqual(['one', 'two']);
  });

  it('counts a reply that cannot be decompressed as received', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000, expect: 3, gzip: true });
    link.reply('not gzip', gzip);
    link.reply(gzipSync('x'.repeat(101)), gzip);
    link.reply('good');
    const gathered = await gathering;
    expect(gathered).toMatchObject({
      ok: true,
      value: { complete: true, damaged: [{ code: 'damaged' }, { code: 'tooLarge', limitBytes: 100 }] },
    });
    expect(gathered.ok && gathered.value.replies.map(text)).toEqual(['good']);
  });

  it('decompresses only if it requested compression, and returns the headers as they came', async () => {
    const asking = session.request(question, '', { deadlineMs: 1000 });
    link.reply('not gzip', gzip);
    const reply = await asking;
    expect(reply.ok && text(reply.value)).toBe('not gzip');
    expect(reply).toMatchObject({ value: gzip });
  });

  it('rejects with an error thrown by the predicate', async () => {
    const gathering = session.gather(question, '', {
      deadlineMs: 1000,
      expect: () => {
        throw new Error('a bug');
      },
    });
    link.reply('one');
    await expect(gathering).rejects.toThrow('a bug');
  });

  it('leaves no timer or subscription behind', async () => {
    const before = clock.timers;
    const gathering = session.gather(question, '', { deadlineMs: 1000, quietMs: 100, expect: 1 });
    link.reply('one');
    await gathering;
    expect(clock.timers).toBe(before);
    expect(link.subscriptions.size).toBe(0);
  });
});

describe('a change request', () => {
  it('resolves like any request while the connection is live', async () => {
    const changing = session.sendChange(question, '', { deadlineMs: 1000 });
    await settle();
    link.reply('done');
    const changed = await changing;
    expect(changed.ok && text(changed.value)).toBe('done');
  });

  it('is not sent unless the connection is live', async () => {
    link.answersPing = false;
    void keeper.probe();
    await clock.pass(2000);
    expect(await session.sendChange(question, '', { deadlineMs: 1000 })).toEqual({
      ok: false,
      error: { code: 'notLive', state: 'stale' },
    });
    link.end();
    expect(await session.sendChange(question, '', { deadlineMs: 1000 })).toMatchObject(failed('notLive'));
    expect(link.published).toEqual([]);
  });

  it('has an unknown outcome if no reply arrives for any reason, and is never resent', async () => {
    const slow = session.sendChange(question, '', { deadlineMs: 1000 });
    await clock.pass(1250);
    expect(await slow).toEqual(failed('outcomeUnknown'));

    const unread = session.sendChange(question, '', { deadlineMs: 1000 });
    link.reply('x'.repeat(101));
    expect(await unread).toEqual(failed('outcomeUnknown'));

    const cut = session.sendChange(question, '', { deadlineMs: 1000 });
    const next = new FakeLink('a');
    dial.outcomes.push(next);
    link.end();
    expect(await cut).toEqual(failed('outcomeUnknown'));
    await clock.pass(10_000);
    expect(session.state).toBe('live');
    expect(next.published).toEqual([]);
    expect(link.published).toHaveLength(3);
  });

  it('is known to be undelivered if the server reports that', async () => {
    const nobody = session.sendChange(question, '', { deadlineMs: 1000 });
    link.reply('', { noResponders: true });
    expect(await nobody).toEqual(failed('noResponders'));
    const refused = session.sendChange(question, '', { deadlineMs: 1000 });
    link.deny('question');
    expect(await refused).toMatchObject(failed('denied'));
  });
});

describe('a subscription', () => {
  it('survives a reconnect and ends when stopped', async () => {
    const seen: string[] = [];
    const stop = session.subscribe(question, { message: (message) => seen.push(text(message)) });
    link.deliver('question', 'one');
    const next = new FakeLink('a');
    dial.outcomes.push(next);
    link.end();
    await clock.pass(1000);
    next.deliver('question', 'two');
    stop();
    next.deliver('question', 'three');
    expect(seen).toEqual(['one', 'two']);
    expect(next.subscriptions.size).toBe(0);
  });

  it('reports a permission error', () => {
    let refused = 0;
    session.subscribe(question, { message: () => undefined, refused: () => (refused += 1) });
    link.subscriptions.get('question')?.denied();
    expect(refused).toBe(1);
  });
});

describe('the session', () => {
  it('reports the server, traffic and round-trip time', async () => {
    expect(session.server).toMatchObject({ url: 'a', version: '2.15.1' });
    session.subscribe(question, { message: () => undefined });
    link.deliver('question', 'four');
    void session.request(question, '', { deadlineMs: 1000 });
    link.reply('five5');
    expect(session.traffic()).toEqual({ requests: 1, bytesIn: 9 });
    expect(await session.rtt()).toEqual({ ok: true, value: 0 });
    link.end();
    expect(session.server).toBeNull();
    expect(await session.rtt()).toEqual(failed('notConnected'));
    session.close();
    expect(await session.rtt()).toEqual(failed('closed'));
  });
});

describe('a renewal', () => {
  const credentials = { kind: 'token', token: 'next' } as const;
  const expired = { code: 'expiredCredentials', url: 'a', detail: null } as const;
  let next: FakeLink;
  let states: string[];
  beforeEach(() => {
    next = new FakeLink('a');
    states = [];
    session.onState((state) => states.push(state));
  });

  it('lets a change finish on the old link, sends new requests on the new one, and never changes the state', async () => {
    const changing = session.sendChange(question, '', { deadlineMs: 1000 });
    dial.outcomes.push(next);
    expect(await session.renew(credentials)).toEqual({ ok: true, value: null });
    link.reply('done');
    expect((await changing).ok).toBe(true);
    link.end(expired);
    void session.request(question, '', { deadlineMs: 1000 });
    expect([link.published.length, next.published.length, states, session.problem]).toEqual([1, 1, [], null]);
  });

  it('keeps the old subscriptions until the new ones are in place', async () => {
    const heard: string[] = [];
    session.subscribe(question, { message: (reply) => heard.push(text(reply)) });
    next.answersPing = false;
    dial.outcomes.push(next);
    await session.renew(credentials);
    link.deliver(question, 'during');
    next.pong();
    await settle();
    link.deliver(question, 'twice');
    next.deliver(question, 'after');
    expect(heard).toEqual(['during', 'after']);
  });

  it('does not blame the servers for replies that the end of the old link cut off', async () => {
    const gathering = session.gather(question, '', { deadlineMs: 1000, expect: 2 });
    link.reply('one');
    dial.outcomes.push(next);
    await session.renew(credentials);
    link.end(expired);
    expect(await gathering).toMatchObject({ ok: true, value: { interrupted: true } });
  });

  it('keeps the link if the new credentials are refused', async () => {
    dial.outcomes.push('wrongPassword');
    expect(await session.renew(credentials)).toMatchObject(failed('wrongPassword'));
    await clock.pass(10_000);
    expect([session.link, states]).toEqual([link, []]);
  });

  it('dials again while the server does not take the new link', async () => {
    dial.outcomes.push('noReply', next);
    expect((await session.renew(credentials)).ok).toBe(true);
    await clock.pass(1000);
    expect(session.link).toBe(next);
  });

  it('drops the old link after a quiet minute', async () => {
    dial.outcomes.push(next);
    await session.renew(credentials);
    link.frames += 1;
    await clock.pass(119_000);
    expect(link.dropped).toBe(false);
    await clock.pass(1000);
    expect([link.dropped, next.dropped]).toEqual([true, false]);
  });

  it('leaves no link open when the transport closes', async () => {
    dial.outcomes.push(next);
    await session.renew(credentials);
    session.close();
    expect([link.dropped, next.dropped, clock.timers]).toEqual([true, true, 0]);
  });
});
