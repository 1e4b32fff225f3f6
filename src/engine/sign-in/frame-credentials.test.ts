import { encodeUser } from '@nats-io/jwt';
import { createAccount, createUser } from '@nats-io/nkeys';
import { beforeEach, expect, it } from 'vitest';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { err, ok } from '#lib/result.ts';
import { FakeLinkClock } from '#testing/fakes/fake-link.ts';
import type { Transport } from '#transport/transport.ts';
import type { EngineSession } from '#engine/session/engine-session.ts';
import { FrameCredentials } from './frame-credentials.ts';

const clock = new FakeLinkClock();
const { signal } = new AbortController();
const token = (text: string): Credentials => ({ kind: 'token', token: text });
const request = (credentials: Credentials) => ({ urls: ['ws://n1'], credentials, inboxPrefix: null });
const sessionOf = (credentials: Credentials) =>
  ({ request: request(credentials), status: { identity: { account: 'ORDERS' } } }) as unknown as EngineSession;

/** The credentials that each open connection uses now. A token is `<account> <anything>`. */
let open: Set<{ credentials: Credentials }>;
let frame: FrameCredentials;
beforeEach(async () => {
  open = new Set();
  frame = new FrameCredentials({
    clock,
    connectTransport: ({ credentials }) => {
      const connection = { credentials };
      const account = credentials.kind === 'token' ? credentials.token.split(' ')[0] : '';
      const payload = new TextEncoder().encode(JSON.stringify({ data: { user: 'ada', account } }));
      open.add(connection);
      const transport = {
        onState: () => () => undefined,
        gather: () => Promise.resolve(ok({ replies: [{ payload }] })),
        renew: (next: Credentials) => Promise.resolve(ok(void (connection.credentials = next))),
        close: () => open.delete(connection),
      };
      return Promise.resolve(ok(transport as unknown as Transport));
    },
  });
  await frame.publicKey();
});

const connect = (credentials: Credentials) => frame.connectTransport(request(credentials), clock, signal);
const inUse = () => [...open].map(({ credentials }) => credentials);

it('adds its seed only to a JWT for its key', async () => {
  for (const key of [await frame.publicKey(), createUser().getPublicKey()])
    await connect({ kind: 'jwt', jwt: await encodeUser('ada', key, createAccount()) });
  expect(inUse().map(({ kind }) => kind)).toEqual(['creds', 'jwt']);
});

it("renews the session's connections, also those that are opened later, and no others", async () => {
  const [first, next, other] = [token('ORDERS 1'), token('ORDERS 2'), token('APP 1')];
  for (const credentials of [first, first, other]) await connect(credentials);
  expect(await frame.renew(sessionOf(first), next, signal)).toEqual(ok(null));
  await connect(first);
  expect(inUse()).toEqual([next, next, other, next]);
});

it('does not move a session to a token of another account', async () => {
  const first = token('ORDERS 1');
  await connect(first);
  const renewed = await frame.renew(sessionOf(first), token('APP 1'), signal);
  expect(renewed).toEqual(err({ code: 'wrongAccount', account: null }));
  expect(inUse()).toEqual([first]);
});
