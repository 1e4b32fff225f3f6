import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { dialFailure, dialTarget, hastyClock, natsHome, noAdvertisedServers, valueOf } from '#testing/nats-home.ts';
import { serviceTransport } from './service-transport.ts';

const info = (fields: object = {}) =>
  `INFO ${JSON.stringify({ client_id: 1, version: '2.15.1', max_payload: 1000, ...fields })}\r\n`;

async function listener(serve: (socket: Socket) => void) {
  const server = createServer((socket) => serve(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Accepts every client, and adds what it sends to `heard`. */
function accept(socket: Socket, heard: string[] = []): void {
  socket.on('data', (data) => {
    heard.push(String(data));
    if (data.includes('PING\r\n')) socket.write('PONG\r\n');
  });
}

it.each([
  ['another protocol', 'SSH-2.0', 'does not speak the NATS protocol'],
  ['an INFO without end', `INFO ${'x'.repeat(70_000)}`, 'does not speak the NATS protocol'],
  ['no TLS', info(), 'does not offer TLS'],
  ['data before the handshake', `${info({ tls_required: true })}PONG\r\n`, 'before the TLS handshake'],
])('sends nothing to a port that greets with %s', async (_what, greeting, message) => {
  const heard: string[] = [];
  const closed: Promise<unknown>[] = [];
  const host = await listener((socket) => {
    closed.push(new Promise((resolve) => socket.on('close', resolve)));
    accept(socket, heard);
    socket.write(greeting);
  });
  expect(await dialFailure(natsHome().target({ url: `tls://${host}`, token: 'hunter2' }))).toContain(message);
  await closed[0];
  expect(heard.filter((text) => text.includes('CONNECT'))).toEqual([]);
});

it('reads an -ERR that follows other data, and hides the secret in it', async () => {
  const url = await listener((socket) => {
    socket.write(info());
    socket.once('data', () => socket.end("PING\r\n-ERR 'Authorization Violation for hunter2'\r\n"));
  });
  expect(await dialTarget(natsHome().target({ url, token: 'hunter2' }))).toMatchObject({
    error: { code: 'wrongPassword', detail: 'Authorization Violation for ***' },
  });
});

it('learns from an unencrypted INFO only the names that the certificate covers', async () => {
  const home = natsHome();
  const { caFile, server } = await makeCertificates(home.dir, ['127.0.0.1', 'n2.test']);
  const host = await listener((socket) => {
    socket.write(info({ tls_required: true, connect_urls: ['n2.test:1', 'other.test:1', '127.0.0.1:1'] }));
    const identity = { cert: readFileSync(server.certFile), key: readFileSync(server.keyFile) };
    accept(new TLSSocket(socket, { isServer: true, ...identity }).on('error', () => undefined));
  });
  let learned: readonly string[] = [];
  const target = home.target({ url: host, ca: caFile });
  valueOf(await dialTarget(target, { remembered: [], remember: (urls) => (learned = urls) })).close();
  expect(learned).toEqual([`nats://${host}`, 'tls://n2.test:1', 'tls://127.0.0.1:1']);
});

it('connects an account context to its own servers, and typed credentials only to those of the main target', async () => {
  const home = natsHome();
  const heard: [string[], string[]] = [[], []];
  const [first = '', second = ''] = await Promise.all(
    heard.map((own) =>
      listener((socket) => {
        accept(socket, own);
        socket.write(info());
      }),
    ),
  );
  const account = home.target({ url: second, token: 'account' }, 'orders');
  const connect = serviceTransport(home.target({ url: first, token: 'main' }), [account], noAdvertisedServers);
  for (const credentials of [account.signIn.credentials, { kind: 'token', token: 'typed' } as const]) {
    valueOf(await connect({ ...account.signIn, credentials }, hastyClock, new AbortController().signal)).close();
  }
  expect(heard.map((own) => own.join('').match(/(?<="auth_token":")\w+/g))).toEqual([['typed'], ['account']]);
});

it('connects a NATS Streaming system to its own servers, and never to the fallbacks of the cluster', async () => {
  const home = natsHome();
  const heard: string[] = [];
  const shared = await listener((socket) => socket.end('SSH-2.0'));
  const fallback = await listener((socket) => {
    accept(socket, heard);
    socket.write(info());
  });
  const reachable = home.target({ url: fallback, token: 'reachable' }, 'reachable');
  const broken = home.target({ url: shared, token: 'broken' }, 'broken');
  const advertised = { ...noAdvertisedServers, remembered: [`nats://${shared}`, `nats://${fallback}`] };
  const connect = serviceTransport(home.target({ url: shared }), [], advertised, [reachable, broken]);
  const { signal } = new AbortController();
  valueOf(await connect(reachable.signIn, hastyClock, signal)).close();
  expect((await connect(broken.signIn, hastyClock, signal)).ok).toBe(false);
  expect(heard.join('').match(/(?<="auth_token":")\w+/g)).toEqual(['reachable']);
});
