import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { UserPermissions } from '#domain/replies/servers.ts';
import { err, ok } from '#lib/result.ts';
import { commandSession, replyOf } from '#testing/command-session.ts';
import { subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import { createCommands } from './create-commands.ts';

const account = accountId('APP');
const stream = streamKey(domainName(''), account, streamName('S'));
const command = { kind: 'streamStepDown', stream, preferred: null } as const;
const login = { account, urls: [], credentials: { kind: 'anonymous' }, inboxPrefix: null } as const;
const never = new AbortController().signal;

interface Own extends Transport {
  readonly sent: readonly string[];
  closed: boolean;
  state: Transport['state'];
}

/** Simulates an account connection and its server's responses. */
function ownTransport(of = 'APP', allow: readonly string[] | null = null): Own {
  const sent: string[] = [];
  const answers: Readonly<Record<string, unknown>> = {
    '$SYS.REQ.USER.INFO': {
      server: {
        name: 'n1',
        id: 'N1',
        host: 'h',
        ver: '2.15.1',
        jetstream: true,
        flags: 0,
        seq: 1,
        time: '2026-01-01T00:00:00Z',
      },
      data: { user: 'app', account: of, ...(allow === null ? {} : { permissions: { publish: { allow } } }) },
    },
    '$JS.API.INFO': { streams: 1, consumers: 0 },
    '$JS.API.STREAM.NAMES': { total: 1, offset: 0, limit: 1024, streams: ['S'] },
  };
  const request: Transport['request'] = (subject) =>
    Promise.resolve(subject in answers ? replyOf(answers[subject]) : err({ code: 'noResponders' }));
  const own: Own = {
    sent,
    closed: false,
    state: 'live',
    server: { url: 'ws://app', name: 'n1', id: 'N1', version: '2.15.1' },
    link: null,
    problem: null,
    nextAttemptIn: null,
    onState: () => () => undefined,
    async gather(about, body, options) {
      const reply = await request(about, body, options);
      const times = { complete: true, interrupted: false, startedAt: localMs(0), endedAt: localMs(0) };
      return reply.ok ? ok({ replies: [reply.value], damaged: [], ...times }) : reply;
    },
    request,
    sendChange: (subject) => {
      sent.push(subject);
      return Promise.resolve(replyOf({ success: true }));
    },
    subscribe: () => () => undefined,
    inbox: () => inbox,
    redial: () => undefined,
    renew: () => Promise.resolve(ok(null)),
    rtt: () => Promise.resolve(ok(1)),
    close: () => void (own.closed = true),
    traffic: () => ({ requests: 0, bytesIn: 0 }),
  };
  return own;
}

const inbox = subject('_INBOX', 'test');

const publish = (allow: readonly string[]): UserPermissions => ({
  publish: { allow, deny: [] },
  subscribe: { allow: null, deny: [] },
});

describe('an account connection', () => {
  it('enables and carries requests that only the account may send', async () => {
    const own = ownTransport();
    const { commands, run, plan, changes } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
    expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'noAccess' });
    expect(await commands.accounts.connect(login, never)).toMatchObject({ ok: true, value: { account, user: 'app' } });
    const planned = await plan(command);
    expect(planned.permit).toEqual({ kind: 'allowed' });
    expect(planned.request).toEqual({
      subject: ['$JS', 'API', 'STREAM', 'LEADER', 'STEPDOWN', 'S'],
      body: '',
      over: account,
    });
    await run(planned);
    expect(own.sent).toEqual(['$JS.API.STREAM.LEADER.STEPDOWN.S']);
    expect(changes).toEqual([]);
  });

  it('does not carry requests for the meta leader', async () => {
    const own = ownTransport();
    const { commands, run, plan, changes } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
    await commands.accounts.connect(login, never);
    await run(await plan({ kind: 'metaStepDown', domain: domainName(''), preferred: null }));
    expect(changes).toEqual(['$JS.API.META.LEADER.STEPDOWN']);
    expect(own.sent).toEqual([]);
  });

  it('sends nothing while disconnected, and the action shows why', async () => {
    const own = ownTransport();
    const { commands, plan } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
    await commands.accounts.connect(login, never);
    own.state = 'reconnecting';
    expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'accountNotLive' });
  });

  it('sends nothing that its user lacks permission for', async () => {
    const own = ownTransport('APP', ['$JS.API.INFO', '$JS.API.STREAM.NAMES']);
    const { commands, plan } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
    await commands.accounts.connect(login, never);
    expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'notPermitted' });
  });

  it('is closed if it belongs to another account or to the system account', async () => {
    for (const of of ['ORDERS', '$SYS']) {
      const own = ownTransport(of);
      const { commands, plan } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
      const answer = await commands.accounts.connect({ ...login, account: of === '$SYS' ? null : account }, never);
      expect(answer).toEqual(err({ code: 'wrongAccount', account: of }));
      expect(own.closed).toBe(true);
      expect(commands.accounts.connections()).toEqual([]);
      expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'noAccess' });
    }
  });

  it('that needs its own inbox prefix is not mistaken for one of another account', async () => {
    const own = ownTransport();
    own.gather = () => Promise.resolve(err({ code: 'denied', operation: 'subscribe' }));
    const { commands } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
    const answer = await commands.accounts.connect(login, never);
    expect(answer).toMatchObject(err({ code: 'connect', problem: { code: 'inboxRefused' } }));
    expect(own.closed).toBe(true);
  });

  it('closes with the session, even if it finishes connecting afterwards', async () => {
    const [first, late] = [ownTransport(), ownTransport()];
    const { commands } = await commandSession(createCommands, { imports: [], dialled: ok(first) });
    await commands.accounts.connect(login, never);
    commands.stop();
    expect(first.closed).toBe(true);
    const other = await commandSession(createCommands, { imports: [], dialled: ok(late) });
    const connecting = other.commands.accounts.connect(login, never);
    other.commands.stop();
    expect(await connecting).toEqual(err({ code: 'aborted' }));
    expect(late.closed).toBe(true);
  });

  it('can be removed, which restores the previous account access', async () => {
    const own = ownTransport();
    const { commands, plan } = await commandSession(createCommands, { imports: [], dialled: ok(own) });
    await commands.accounts.connect(login, never);
    await commands.accounts.disconnect(account);
    expect(own.closed).toBe(true);
    expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'noAccess' });
  });
});

describe('a user with limited permissions', () => {
  it('is refused actions that the reported permissions do not allow', async () => {
    const { plan } = await commandSession(createCommands, { permissions: publish(['APP.$JS.API.INFO']) });
    expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'notPermitted' });
  });

  it('is refused an action that the server has already denied once', async () => {
    const { plan, run, answerWith } = await commandSession(createCommands);
    answerWith(err({ code: 'denied', operation: 'publish' }));
    expect(await run(await plan(command))).toMatchObject({
      ok: true,
      value: { kind: 'failed', description: 'denied' },
    });
    expect((await plan(command)).permit).toEqual({ kind: 'refused', reason: 'notPermitted' });
  });
});
