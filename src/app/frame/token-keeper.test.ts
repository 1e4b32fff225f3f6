import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { err, ok, type Result } from '#lib/result.ts';
import type { TokenRefusal } from '#state/sign-in/token-sign-in.ts';
import { TokenKeeper, type TokenState } from './token-keeper.ts';

const [second, minute] = [1000, 60_000];

beforeEach(() => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
  vi.spyOn(Math, 'random').mockReturnValue(0);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

async function start({ serversAhead = 0, key = null as string | null } = {}) {
  const began = performance.now();
  const seen = {
    /** With the time in seconds. */
    requests: [] as string[],
    keys: [] as (string | undefined)[],
    state: null as TokenState | null,
    taken: [] as string[],
    signOuts: 0,
    verdict: Promise.resolve<Result<null, TokenRefusal>>(ok(null)),
    lose: (_why: TokenRefusal): void => undefined,
  };
  const keeper = new TokenKeeper({
    signIn: {
      publicKey: () => Promise.resolve(key),
      take: ({ value }) => (seen.taken.push(value), seen.verdict),
      onLost: (listener) => (seen.lose = listener),
      signOut: () => Promise.resolve(void (seen.signOuts += 1)),
    },
    request({ reason, userPublicKey }) {
      seen.requests.push(`${reason} ${String((performance.now() - began) / second)}`);
      seen.keys.push(userPublicKey);
    },
    clockOffset: () => Promise.resolve(serversAhead),
    onChange: (state) => (seen.state = state),
  });
  await pass(0);
  const give = async (expiresAt: number, value = 'token') => {
    keeper.take({ kind: 'service', value, expiresAt });
    await pass(0);
  };
  return { keeper, seen, give };
}

test.each([
  ['80 % of a long life', 600, 480],
  ['60 s before the end of a shorter one', 200, 140],
  ['half of a short one', 30, 15],
  ['no sooner than after a second', 0.1, 1],
  ['a life beyond the range of timers', 3_000_000, 2_400_000],
])('renews at %s', async (_, life, renewal) => {
  const { seen, give } = await start();
  await give(Date.now() + life * second);
  await pass(Math.min(renewal, 3600) * second);
  expect(seen.requests).toEqual(renewal > 3600 ? ['start 0'] : ['start 0', `expiring ${String(renewal)}`]);
  expect(seen.state).toEqual({ isSignedIn: true, lost: null, failed: null });
});

test.each([
  ['the servers, which are ahead', 5 * minute, 5 * minute, 140],
  ['the servers, which are behind', -5 * minute, -5 * minute, 140],
  ['the browser, which is ahead', -5 * minute, 0, 140],
  ['the browser, which is behind', 5 * minute, 0, 140],
  ['servers that make it seem almost over', -199 * second, -199 * second, 15],
  ['no known clock', 0, -60 * minute, 15],
])('a life of 200 s by the clock of %s is renewed in time', async (_, serversAhead, issuerAhead, renewal) => {
  const { seen, give } = await start({ serversAhead });
  await give(Date.now() + issuerAhead + 200 * second);
  await pass(renewal * second);
  expect(seen.requests).toEqual(['start 0', `expiring ${String(renewal)}`]);
});

test('understands an expiry in seconds, and sends its key', async () => {
  const { seen, give } = await start({ key: 'UKEY' });
  await give(Date.now() / second + 600);
  await pass(480 * second);
  expect([seen.requests, seen.keys]).toEqual([
    ['start 0', 'expiring 480'],
    ['UKEY', 'UKEY'],
  ]);
});

test('renews on a sign of life when its timers have not fired', async () => {
  const { keeper, seen, give } = await start();
  await give(Date.now() + 10 * minute);
  vi.setSystemTime(Date.now() + 9 * minute);
  keeper.wake();
  await pass(0);
  expect(seen.requests).toEqual(['start 0', 'expiring 0']);
});

test('renews in time when the clock is set back', async () => {
  const { seen, give } = await start();
  await give(Date.now() + 10 * minute);
  vi.setSystemTime(Date.now() - 60 * minute);
  await pass(8 * minute);
  expect(seen.requests).toEqual(['start 0', 'expiring 480']);
});

test('backs off after each token-error, up to a minute', async () => {
  const { keeper, seen } = await start();
  for (let elapsed = 0; elapsed < 183; elapsed += 1) {
    // Also when nothing was asked, which must change nothing.
    keeper.refuse({ reason: 'unavailable' });
    await pass(second);
  }
  expect(seen.requests).toEqual([0, 1, 3, 7, 15, 31, 63, 123, 183].map((at) => `start ${String(at)}`));
  expect(seen.state).toEqual({ isSignedIn: false, lost: null, failed: 'token-unavailable' });
});

test('waits for retryAfterMs, unless the user asks', async () => {
  const { keeper, seen } = await start();
  keeper.refuse({ reason: 'denied', retryAfterMs: 90 * second });
  await pass(90 * second);
  keeper.refuse({ reason: 'denied', retryAfterMs: 90 * second });
  for (let click = 0; click < 5; click += 1) keeper.retry();
  await pass(second);
  expect(seen.requests).toEqual(['start 0', 'start 90', 'start 91']);
});

test('names a host that does not respond, asks again, and takes a late token', async () => {
  const { seen, give } = await start();
  await pass(11 * second);
  expect([seen.state?.failed, seen.requests]).toEqual(['token-timeout', ['start 0', 'start 11']]);
  await give(Date.now() + 10 * minute);
  expect(seen.state).toEqual({ isSignedIn: true, lost: null, failed: null });
});

test('stays signed in while a renewal fails, and asks at once when the token expires', async () => {
  const { keeper, seen, give } = await start();
  await give(Date.now() + 10 * minute);
  await pass(480 * second);
  keeper.refuse({ reason: 'unavailable' });
  expect(seen.state).toEqual({ isSignedIn: true, lost: null, failed: 'token-unavailable' });
  await pass(5 * second);
  seen.lose('expired');
  await pass(0);
  expect([seen.state?.lost, seen.requests.at(-1)]).toEqual(['token-expired', 'expired 485']);
});

test('backs off from tokens that are accepted and lost at once', async () => {
  const { seen, give } = await start();
  for (const delay of [1, 2, 4, 8]) {
    await give(Date.now() + 10 * minute);
    seen.lose('revoked');
    await pass(delay * second);
  }
  expect(seen.requests).toEqual(['start 0', 'refused 1', 'refused 3', 'refused 7', 'refused 15']);
});

test.each([
  ['expired', 'token-expired', 'expired'],
  ['revoked', 'token-revoked', 'refused'],
  ['refused', 'token-refused', 'refused'],
  ['wrongKey', 'token-wrong-key', 'refused'],
  ['wrongKind', 'token-wrong-kind', 'refused'],
  ['otherHolder', 'token-other-holder', 'refused'],
  ['permissionsMissing', 'permissions-missing', 'refused'],
  ['socketFailed', 'websocket-failed', 'start'],
  ['socketBlocked', 'websocket-blocked', 'start'],
  ['connectionLimit', 'connection-limit', 'start'],
  ['unreachable', 'unreachable', 'start'],
] as const)('the refusal %s is the error %s', async (refusal, code, reason) => {
  const { seen, give } = await start();
  seen.verdict = Promise.resolve(err(refusal));
  await give(Date.now() + minute);
  await pass(second);
  expect([seen.state?.failed, seen.requests.at(-1)]).toEqual([code, `${reason} 1`]);
});

test('tries only the last of the tokens that arrive while one is tried', async () => {
  const { keeper, seen } = await start();
  for (const value of ['a', 'b', 'c']) keeper.take({ kind: 'service', value, expiresAt: Date.now() + minute });
  await pass(0);
  expect(seen.taken).toEqual(['a', 'c']);
});

test('a stop undoes a sign-in that is under way, and nothing follows it', async () => {
  const { keeper, seen, give } = await start();
  seen.verdict = new Promise((resolve) => setTimeout(() => resolve(ok(null)), second));
  await give(Date.now() + minute);
  await keeper.stop();
  await give(Date.now() + minute, 'late');
  seen.lose('revoked');
  keeper.retry();
  await pass(60 * minute);
  expect(seen).toMatchObject({ requests: ['start 0'], taken: ['token'], signOuts: 2, state: { isSignedIn: false } });
});
