import { EventEmitter, once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { fromSeed } from '@nats-io/nkeys';
import { expect, onTestFinished } from 'vitest';
import type { BareServer } from './servers.ts';

/** The fields of a CONNECT, in any combination. `seed` signs the server's nonce. */
export type ClientLogin = Readonly<Partial<Record<'user' | 'pass' | 'auth_token' | 'jwt' | 'seed', string>>>;

/** Sends a request, and resolves with the JSON reply, `closed` or `silent`. */
export type StayingClient = (subject: string, body?: object | string, timeoutMs?: number) => Promise<unknown>;

/** A client that never reconnects, so that any reply proves that its connection has survived. */
export async function clientOf(server: BareServer, { seed, ...login }: ClientLogin): Promise<StayingClient> {
  const socket = connect(server.place.ports.client, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  const closed = new Promise((resolve) => socket.on('close', () => resolve('closed')));
  socket.on('error', () => undefined);
  const lines = createInterface({ input: socket, crlfDelay: Infinity }).on('error', () => undefined);
  const nonce = /"nonce":"(.*?)"/.exec(String(await once(lines, 'line')))?.[1] ?? '';
  const sig = seed && Buffer.from(fromSeed(Buffer.from(seed)).sign(Buffer.from(nonce))).toString('base64url');
  const inbox = `_INBOX.${crypto.randomUUID()}`;
  socket.write(`CONNECT ${JSON.stringify({ ...login, sig, verbose: false })}\r\nSUB ${inbox}.* 1\r\n`);
  const replies = new EventEmitter();
  lines.on('line', (line) => {
    const [operation, subject = ''] = line.split(' ');
    if (operation === 'PING') socket.write('PONG\r\n');
    if (operation === 'MSG') lines.once('line', (payload) => replies.emit(subject, payload));
  });
  return (subject, body = {}, timeoutMs = 15_000) => {
    const [replyTo, text] = [`${inbox}.${crypto.randomUUID()}`, typeof body === 'string' ? body : JSON.stringify(body)];
    socket.write(`PUB ${subject} ${replyTo} ${Buffer.byteLength(text)}\r\n${text}\r\n`);
    const reply = once(replies, replyTo, { signal: AbortSignal.timeout(timeoutMs) }).then(
      (payload): unknown => JSON.parse(String(payload) || 'null'),
      () => 'silent',
    );
    return Promise.race([reply, closed]);
  };
}

/** One request over a new connection. */
export async function askAs(server: BareServer, login: ClientLogin, subject = '$JS.API.STREAM.INFO.S') {
  return (await clientOf(server, login))(subject);
}

/** Creates the stream `S` with one message. Returns a check that a client finds all messages so far and can add one. */
export async function streamOf(owner: StayingClient, replicas = 1): Promise<(client: StayingClient) => Promise<void>> {
  const config = { name: 'S', num_replicas: replicas, max_msg_size: 2 };
  await expect.poll(() => owner('$JS.API.STREAM.CREATE.S', config, 500)).toMatchObject({ config });
  let messages = 0;
  const expectUsable = async (client: StayingClient) => {
    const followers = Array.from({ length: replicas - 1 }, () => ({ current: true }));
    const cluster = { leader: expect.any(String) as unknown, replicas: followers };
    await expect
      .poll(() => client('$JS.API.STREAM.INFO.S', {}, 500))
      .toMatchObject({ state: { messages }, ...(replicas > 1 && { cluster }) });
    // After a start, the API can respond before the account's own route is up. This message is never stored.
    await expect.poll(() => client('S', { too: 'large' }, 500)).toHaveProperty('error.err_code', 10054);
    messages += 1;
    expect(await client('S')).toMatchObject({ seq: messages });
  };
  await expectUsable(owner);
  return expectUsable;
}
