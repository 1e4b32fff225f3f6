import { randomUUID } from 'node:crypto';
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { Login } from './accounts.ts';

/** What all replies of the JetStream API have in common. */
export interface ApiReply {
  type?: string;
  error?: { description: string };
}

/** The request had no responders. */
class NoResponders extends Error {}

/**
 * Sends one request over a dedicated connection, implementing just enough of the NATS protocol to need no dependency.
 * Retries on "no responders", because other servers learn a new stream's or consumer's subjects shortly after its
 * creation is confirmed. A request that may have been delivered is never resent.
 * @param port of the client listener on 127.0.0.1
 * @param body sent as JSON
 * @returns the first reply, parsed as JSON
 */
export async function request(
  port: number,
  login: Login,
  subject: string,
  body?: unknown,
  timeoutMs = 5_000,
): Promise<unknown> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    try {
      return await send(port, login, subject, body, timeoutMs);
    } catch (error) {
      if (!(error instanceof NoResponders) || performance.now() > deadline) throw error;
      await delay(50);
    }
  }
}

function send(port: number, login: Login, subject: string, body: unknown, timeoutMs: number): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const inbox = `${login.inboxPrefix ?? '_INBOX'}.${randomUUID()}`;
    const payload = body === undefined ? '' : JSON.stringify(body);
    const socket = connect(port, '127.0.0.1');
    const timer = setTimeout(() => finish(new Error(`no reply to ${subject} within ${timeoutMs} ms`)), timeoutMs);

    function finish(outcome: Error | { reply: unknown }) {
      clearTimeout(timer);
      socket.destroy();
      if (outcome instanceof Error) reject(outcome);
      else resolve(outcome.reply);
    }

    let received = Buffer.alloc(0);
    socket.on('error', finish);
    socket.on('close', () => finish(new Error(`the server closed the connection before replying to ${subject}`)));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      const outcome = readReply(received, subject);
      if (outcome !== undefined) finish(outcome);
    });

    const who = login.jwt === undefined ? { user: login.user, pass: login.password } : { jwt: login.jwt };
    const hello = { ...who, verbose: false, headers: true, no_responders: true };
    socket.write(
      `CONNECT ${JSON.stringify({ ...hello, lang: 'node', version: '1', protocol: 1 })}\r\n` +
        `SUB ${inbox} 1\r\nPUB ${subject} ${inbox} ${Buffer.byteLength(payload)}\r\n${payload}\r\n`,
    );
  });
}

/**
 * Looks for the reply in the data received so far.
 * @param received everything since the connection was opened
 * @param subject for the error
 * @returns undefined until the reply is complete
 */
function readReply(received: Buffer, subject: string): Error | { reply: unknown } | undefined {
  for (let start = 0; ;) {
    const end = received.indexOf('\r\n', start);
    if (end < 0) return undefined;
    const [verb, ...words] = received.toString('utf8', start, end).split(' ');
    if (verb === '-ERR') return new Error(`${subject}: server error ${words.join(' ')}`);
    if (verb === 'MSG' || verb === 'HMSG') {
      const [from, size] = [end + 2, Number(words.at(-1))];
      if (received.length < from + size) return undefined;
      const bodyAt = from + (verb === 'HMSG' ? Number(words.at(-2)) : 0);
      const status = /^NATS\/1\.0 (.+)/.exec(received.toString('utf8', from, bodyAt))?.[1];
      if (status?.startsWith('503')) return new NoResponders(`${subject}: no responders`);
      if (status !== undefined) return new Error(`${subject}: status ${status}`);
      const reply = JSON.parse(received.toString('utf8', bodyAt, from + size)) as ApiReply | null;
      if (!isRollback(reply, subject)) return { reply };
      start = from + size + 2;
    } else start = end + 2;
  }
}

/**
 * If the assigned server refuses a new stream or consumer, the meta leader deletes the assignment. The response to that
 * deletion goes to the same inbox as the refusal, says `success`, and may arrive first.
 */
function isRollback(reply: ApiReply | null, subject: string) {
  return subject.includes('.CREATE.') && reply?.type?.endsWith('_delete_response');
}
