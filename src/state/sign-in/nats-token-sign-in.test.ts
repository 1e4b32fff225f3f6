import { encodeUser } from '@nats-io/jwt';
import { createAccount, createUser } from '@nats-io/nkeys';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { OpError } from '#domain/session/access/errors.ts';
import { protocolVersion, type EngineStatus, type RequestMessage } from '#engine/protocol.ts';
import { err, ok } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { NatsTokenSignIn } from './nats-token-sign-in.ts';
import type { FrameToken } from './token-sign-in.ts';

const key = createUser().getPublicKey();
const orders = createAccount();

async function jwt({ user = key, name = 'ada', account = orders, exp = 0 } = {}): Promise<FrameToken> {
  return { kind: 'nats-jwt', value: await encodeUser(name, user, account, {}, { exp }) };
}

/** What the engine was asked, apart from its key. */
let asked: RequestMessage[];
let failure: OpError | null;
let signIn: NatsTokenSignIn;
beforeEach(() => {
  vi.stubGlobal('window', { isSecureContext: true });
  [asked, failure] = [[], null];
  const client = new EngineClient(
    (listener) => ({
      close: () => undefined,
      post(message) {
        if (message.type !== 'req') return;
        const { id, op } = message;
        const isSignIn = op === 'connect' || op === 'renew';
        if (isSignIn) asked.push(message);
        const result = isSignIn && failure ? err(failure) : ok(op === 'frameKey' ? key : null);
        queueMicrotask(() => {
          listener.message({ type: 'hello', protocol: protocolVersion, build: 'build', entry: 'read' });
          listener.message({ type: 'res', id, ...result });
        });
      },
    }),
    'build',
  );
  signIn = new NatsTokenSignIn(client, ['ws://n1']);
});
afterEach(() => {
  signIn.client.close();
  vi.unstubAllGlobals();
});

const ops = () => asked.map(({ op }) => op);
const ago = (seconds: number) => Math.floor(Date.now() / 1000) - seconds;

it('connects as a tenant with an inbox of its own, renews after that, and connects again after a sign-out', async () => {
  const token = await jwt();
  expect(await Promise.all([signIn.take(token), signIn.take(token)])).toEqual([ok(null), ok(null)]);
  await signIn.signOut();
  await signIn.take(await jwt({ name: 'bob' }));
  expect(ops()).toEqual(['connect', 'renew', 'connect']);
  expect(asked[0]?.args).toMatchObject({ asTenant: true, inboxPrefix: `_INBOX.${key}` });
});

it('does not dial with a token that cannot work', async () => {
  expect(await signIn.take({ kind: 'service', value: 'x' })).toEqual(err('wrongKind'));
  expect(await signIn.take({ kind: 'nats-jwt', value: 'x.y.z' })).toEqual(err('refused'));
  expect(await signIn.take(await jwt({ user: createUser().getPublicKey() }))).toEqual(err('wrongKey'));
  expect(await signIn.take(await jwt({ exp: ago(2 * 86_400) }))).toEqual(err('expired'));
  expect(ops()).toEqual([]);
});

it("leaves the expiry to the servers if this browser's clock may be ahead", async () => {
  expect(await signIn.take(await jwt({ exp: ago(3600) }))).toEqual(ok(null));
});

it('renews with a bearer JWT for any key, but not for another person or account', async () => {
  await signIn.take(await jwt());
  const { value } = await jwt({ user: createUser().getPublicKey() });
  expect(await signIn.take({ kind: 'nats-jwt-bearer', value })).toEqual(ok(null));
  expect(await signIn.take(await jwt({ name: 'bob' }))).toEqual(err('otherHolder'));
  expect(await signIn.take(await jwt({ account: createAccount() }))).toEqual(err('otherHolder'));
  expect(ops()).toEqual(['connect', 'renew']);
});

it.each([
  ['wrongPassword', 'refused'],
  ['expiredCredentials', 'expired'],
  ['permissionsMissing', 'permissionsMissing'],
  ['unreachable', 'socketFailed'],
  ['blockedByPolicy', 'socketBlocked'],
  ['mixedContent', 'socketBlocked'],
  ['connectionLimit', 'connectionLimit'],
  ['noReply', 'unreachable'],
] as const)('reports %s as %s', async (code, refusal) => {
  failure = { code: 'connect', problem: { code, url: null, detail: null } };
  expect(await signIn.take({ kind: 'auth-token', value: 'x' })).toEqual(err(refusal));
});

const revoked = {
  link: 'refused',
  problem: { code: 'wrongPassword', url: null, detail: 'Credentials Revoked' },
} as EngineStatus;

it('reports a loss as it forgets the holder, and gives out a key only after it has disconnected', async () => {
  const seen: string[] = [];
  signIn.onLost((why) => seen.push(why));
  vi.spyOn(signIn.client, 'forgetSession').mockImplementation(() => void seen.push('forgotten'));
  await signIn.take(await jwt());
  signIn.client.state.setState({ status: revoked });
  expect([signIn.holder, seen]).toEqual([null, ['revoked']]);
  const request = vi.spyOn(signIn.client, 'request');
  const next = signIn.publicKey();
  expect(request).not.toHaveBeenCalled();
  expect([await next, seen]).toEqual([key, ['revoked', 'forgotten']]);
});

it('refuses a token whose session ended while it was being taken', async () => {
  signIn.client.state.setState({ status: revoked });
  expect([await signIn.take(await jwt()), signIn.holder]).toEqual([err('revoked'), null]);
});
