import { afterEach, expect, it, vi } from 'vitest';
import { signInHeaders } from '#domain/session/access/sign-in.ts';
import { err, ok } from '#lib/result.ts';
import { presentation, presentFrameToken } from '#state/service/service-request.ts';
import { FrameAccess } from './frame-access.ts';
import type { TokenRefusal } from './token-sign-in.ts';

afterEach(() => presentFrameToken(null));

const token = (name: string) => ({ kind: 'service', value: `conclave-frame_${name}` }) as const;
const fromService = (status: number, headers: Readonly<Record<string, string>>) =>
  new Response('', { status, headers: { [signInHeaders.methods]: 'address', ...headers } });
const admits = (holder: string) => fromService(200, { [signInHeaders.holder]: holder });
const refuses = (reason: string) => fromService(401, { [signInHeaders.reason]: reason });

/** Responds with these in turn. `null`: no response. */
function setUp(...replies: readonly (Response | Promise<Response> | null)[]) {
  const requests: (RequestInit & { readonly url: string })[] = [];
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => {
    const reply = replies[requests.push({ ...init, url }) - 1] ?? null;
    return reply === null ? Promise.reject(new TypeError('failed')) : Promise.resolve(reply);
  });
  const onLost = vi.fn<(why: TokenRefusal) => void>();
  return { access: new FrameAccess(onLost), requests, onLost };
}

const presented = () => presentation().protocols[1];

it('says that it is a frame before it has a token, and opens no socket until it has one', async () => {
  const { access, requests } = setUp(admits('alice'));
  const onReady = vi.fn<() => void>();
  void access.ready().then(onReady);
  expect(presentation()).toEqual({ query: { frame: '' }, headers: {}, protocols: [] });
  expect(await access.check()).toBe(false);
  expect(onReady).not.toHaveBeenCalled();

  expect(await access.take(token('one'))).toEqual(ok(null));
  expect(onReady).toHaveBeenCalledOnce();
  expect(requests).toMatchObject([
    { url: `session?frame=&page=${access.page}`, headers: { Authorization: 'Bearer conclave-frame_one' } },
  ]);
});

it.each([
  [refuses('expired'), 'expired'],
  [refuses('revoked'), 'revoked'],
  [refuses('unknown'), 'refused'],
  [new Response('', { status: 401 }), 'unreachable'],
  [new Response('', { status: 502 }), 'unreachable'],
  [null, 'unreachable'],
  [admits('bob'), 'otherHolder'],
])('keeps its token if a later one fails (%#)', async (reply, why) => {
  const { access, onLost } = setUp(admits('alice'), reply);
  await access.take(token('one'));
  expect(await access.take(token('two'))).toEqual(err(why));
  expect(presented()).toBe('conclave-frame_one');
  expect(onLost).not.toHaveBeenCalled();
});

it('sends the service nothing but frame tokens', async () => {
  const { access, requests } = setUp();
  expect(await access.take({ kind: 'nats-jwt', value: 'a.b.c' })).toEqual(err('wrongKind'));
  expect(await access.take({ kind: 'service', value: 'conclave_of-an-administrator' })).toEqual(err('refused'));
  expect(await access.take(token('two words'))).toEqual(err('refused'));
  expect(requests).toEqual([]);
});

it('keeps its token while the service is away, and takes any holder once it is refused', async () => {
  const { access, onLost } = setUp(admits('alice'), null, refuses('unknown'), admits('bob'));
  await access.take(token('one'));
  expect(await access.check()).toBe(false);
  expect(presented()).toBe('conclave-frame_one');

  await Promise.all([access.check(), access.check()]);
  expect(onLost.mock.calls).toEqual([['refused']]);
  expect(presented()).toBeUndefined();
  expect(await access.take(token('two'))).toEqual(ok(null));
});

it('checks with the newest token, even if that was still on its way', async () => {
  const { access, requests } = setUp(admits('alice'), admits('alice'), admits('alice'));
  await access.take(token('one'));
  await Promise.all([access.take(token('two')), access.check()]);
  expect(requests.at(-1)?.headers).toEqual({ Authorization: 'Bearer conclave-frame_two' });
});

it('does not sign in with a token that was on its way at the sign-out', async () => {
  const { access } = setUp(admits('alice'));
  const taken = access.take(token('one'));
  access.signOut();
  expect(await taken).toEqual(err('revoked'));
  expect(presented()).toBeUndefined();
});
