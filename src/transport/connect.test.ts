import { createServer, type Server, type Socket } from 'node:net';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { WebSocket as NodeWebSocket, WebSocketServer } from 'ws';
import type { Clock } from '#domain/base/clock.ts';
import { localMs } from '#domain/base/time.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { newUser } from '#testing/user-credentials.ts';
import { connectTransport } from './connect.ts';
import { subject } from './subject.ts';
import type { ConnectOptions } from './transport.ts';

vi.stubGlobal('WebSocket', NodeWebSocket);

const clock: Clock = {
  now: () => localMs(Date.now()),
  after(delay, run) {
    const timer = setTimeout(run, delay);
    return () => clearTimeout(timer);
  },
  random: () => 0.5,
};
const cleanUp: (() => void)[] = [];
afterEach(() => cleanUp.splice(0).forEach((run) => run()));

function connect(options: Partial<ConnectOptions>, signal = new AbortController().signal) {
  const all = { urls: [], credentials: { kind: 'anonymous' } as const, inboxPrefix: null, dialTimeoutMs: 30_000 };
  return connectTransport({ ...all, ...options }, clock, signal);
}

/** Accepts connections and data but never responds, like a frozen host. */
async function frozenHost(): Promise<string> {
  const sockets = new Set<Socket>();
  const server: Server = createServer((socket) => sockets.add(socket));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  cleanUp.push(() => {
    sockets.forEach((socket) => socket.destroy());
    server.close();
  });
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

/**
 * A WebSocket server that sends `greeting` and records each client's CONNECT. Depending on `lets`, it accepts every
 * client, waits, or sends an error and drops the socket without a proper close.
 */
async function webSocketHost(greeting: string, lets: 'in' | 'wait' | { readonly refused: string }) {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  const logins: Record<string, unknown>[] = [];
  const published: string[] = [];
  server.on('connection', (socket) => {
    socket.send(Buffer.from(greeting));
    socket.on('message', (data: Buffer) => {
      for (const line of data.toString().split('\r\n')) {
        if (line.startsWith('CONNECT ')) logins.push(JSON.parse(line.slice(8)) as Record<string, unknown>);
        if (/^H?PUB /.test(line)) published.push(line.split(' ')[1] ?? '');
        if (line === 'PING' && lets === 'in') socket.send(Buffer.from('PONG\r\n'));
        if (line === 'PING' && typeof lets === 'object') {
          socket.send(Buffer.from(`-ERR '${lets.refused}'\r\n`), () => socket.terminate());
        }
      }
    });
  });
  await new Promise((resolve) => server.once('listening', resolve));
  cleanUp.push(() => {
    server.clients.forEach((client) => client.terminate());
    server.close();
  });
  return {
    url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    logins,
    published,
    say: (text: string) => server.clients.forEach((one) => one.send(text)),
  };
}

const info =
  'INFO {"server_id":"NX","server_name":"n1","version":"2.15.1","headers":true,"max_payload":1024,"proto":1}\r\n';

describe('a connection', () => {
  it('is not attempted with an invalid URL, URL list or prefix', async () => {
    expect(await connect({})).toMatchObject({ ok: false, error: { code: 'invalidUrl', detail: 'no URL' } });
    const one = await connect({ urls: ['ws://127.0.0.1:1', 'http://n1'] });
    expect(one).toMatchObject({ ok: false, error: { code: 'invalidUrl', url: 'http://n1' } });
    for (const inboxPrefix of ['', 'a..b', 'a b', 'a.>', 'a\r\nSUB > 1']) {
      expect(await connect({ urls: ['ws://127.0.0.1:1'], inboxPrefix })).toMatchObject({ error: { code: 'unknown' } });
    }
  });

  it('times out after one dial timeout if the host freezes before the WebSocket upgrade', async () => {
    const url = await frozenHost();
    expect(await connect({ urls: [url], dialTimeoutMs: 200 })).toEqual({
      ok: false,
      error: { code: 'unreachable', url, detail: null },
    });
  });

  it('times out if the server opens the socket and then sends nothing or never responds to CONNECT', async () => {
    const hosts = [await webSocketHost('', 'wait'), await webSocketHost(info, 'wait')];
    // Long enough for the sockets to open on a busy machine.
    const results = await Promise.all(hosts.map(({ url }) => connect({ urls: [url], dialTimeoutMs: 5000 })));
    expect(results).toMatchObject(hosts.map(({ url }) => ({ error: { code: 'noReply', url } })));
  });

  it.each([
    ['connectionLimit', 'maximum account active connections exceeded'],
    ['wrongPassword', 'Authorization Violation'],
    ['unknown', 'something new'],
  ])(
    'that is dropped fails as %s if the server first sent %s, although the socket gives no reason',
    async (code, text) => {
      const host = await webSocketHost(info, { refused: text });
      const refused = await connect({ urls: [host.url] });
      expect(refused).toEqual({ ok: false, error: { code, url: host.url, detail: text } });
    },
  );

  it('ends immediately when aborted', async () => {
    const controller = new AbortController();
    const connecting = connect({ urls: [await frozenHost()], dialTimeoutMs: 600_000 }, controller.signal);
    await import('nats.ws');
    controller.abort();
    expect(await connecting).toMatchObject({ ok: false, error: { detail: 'aborted' } });
    expect(await connect({ urls: ['ws://127.0.0.1:1'] }, controller.signal)).toMatchObject({ ok: false });
  });

  it.each<[Credentials, Record<string, unknown>]>([
    [
      { kind: 'password', user: 'u', password: 'p' },
      { user: 'u', pass: 'p' },
    ],
    [{ kind: 'token', token: 't' }, { auth_token: 't' }],
  ])('authenticates with %j', async (credentials, sent) => {
    const host = await webSocketHost(info, 'in');
    const connected = await connect({ urls: [host.url], credentials });
    expect(connected).toMatchObject({ ok: true });
    if (connected.ok) connected.value.close();
    expect(host.logins).toMatchObject([{ ...sent, headers: true, no_responders: true, name: 'conclave' }]);
  });

  it('authenticates with a credentials file that lacks its final newline', async () => {
    const { file, jwt } = await newUser();
    const text = file.slice(0, file.lastIndexOf('------') + 6);
    const host = await webSocketHost(info, 'in');
    const connected = await connect({ urls: [host.url], credentials: { kind: 'creds', text } });
    if (connected.ok) connected.value.close();
    expect(host.logins.map((login) => login['jwt'] === jwt)).toEqual([true]);
  });

  it('sends no credentials when anonymous', async () => {
    const host = await webSocketHost(info, 'in');
    const connected = await connect({ urls: [host.url] });
    if (connected.ok) connected.value.close();
    expect(Object.keys(host.logins[0] ?? {})).not.toEqual(
      expect.arrayContaining([expect.stringMatching(/^(user|pass|auth_token|jwt|nkey|sig)$/) as string]),
    );
  });

  it('to a server without a payload limit uses its WebSocket limit, even after a repeated INFO', async () => {
    const unlimited = info.replace('1024', '-1');
    const host = await webSocketHost(unlimited, 'in');
    const connected = await connect({ urls: [host.url] });
    if (!connected.ok) throw new Error(connected.error.code);
    const transport = connected.value;
    cleanUp.push(() => transport.close());
    const ask = (token: string, body = '') => transport.request(subject('ask', token), body, { deadlineMs: 50 });
    await ask('first');
    host.say(unlimited);
    await ask('second');
    await ask('third');
    expect(host.published).toEqual(['ask.first', 'ask.second', 'ask.third']);
    const limitBytes = 1_048_576;
    expect(await ask('large', 'x'.repeat(limitBytes + 1))).toEqual({
      ok: false,
      error: { code: 'requestTooLarge', limitBytes },
    });
  });

  it('rejects malformed credentials of every kind without dialling or echoing them', async () => {
    const malformed: Credentials[] = [
      { kind: 'nkey', seed: 'geheim' },
      { kind: 'creds', text: 'geheim' },
      { kind: 'jwt', jwt: 'geheim' },
      { kind: 'jwt', jwt: 'a.geheim.c' },
    ];
    const host = await webSocketHost(info, 'in');
    for (const credentials of malformed) {
      const refused = await connect({ urls: [host.url], credentials });
      expect(refused).toEqual({ ok: false, error: { code: 'badCredentials', url: null, detail: null } });
    }
    const credentials = { kind: 'nkey', seed: 'SUPQ2'.padEnd(61, 'A') } as const;
    expect(await connect({ urls: [host.url], credentials })).toMatchObject({ error: { cause: 'unsupportedSeed' } });
    expect(host.logins).toEqual([]);
  });
});
