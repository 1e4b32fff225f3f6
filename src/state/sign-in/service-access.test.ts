import { beforeEach, describe, expect, it, vi } from 'vitest';
import { signInHeaders } from '#domain/session/access/sign-in.ts';
import {
  accessDenial,
  checkAccess,
  noteAdmitted,
  redeemCode,
  signInWithCode,
  signOutOfService,
} from './service-access.ts';

const fromProxy = (status: number) => new Response('', { status });

/** Responds with these in turn. A number is a status from the service. `null`: no response. Returns the requests. */
function serve(...statuses: (Response | number | null)[]): readonly (RequestInit & { url: string })[] {
  const requests: (RequestInit & { url: string })[] = [];
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => {
    const status = statuses[requests.push({ ...init, url }) - 1] ?? null;
    if (status === null) return Promise.reject(new TypeError('failed'));
    const headers = { [signInHeaders.methods]: 'address' };
    return Promise.resolve(typeof status === 'number' ? new Response('', { status, headers }) : status);
  });
  return requests;
}

const visit = (path: string) => vi.stubGlobal('location', new URL(path, 'http://127.0.0.1'));

beforeEach(() => {
  visit('/');
  noteAdmitted();
});

describe('a one-time code', () => {
  it('is sent once, however many sockets wait for it', async () => {
    const requests = serve(200, 403);
    await Promise.all([signInWithCode('code'), redeemCode(), redeemCode()]);
    expect(requests).toMatchObject([{ method: 'POST', body: 'code' }]);
    expect(accessDenial.getState()).toBeNull();
  });

  it.each([null, 200, 401, 403, 404, 429, 502])('is tried again after a proxy’s response %s', async (status) => {
    const requests = serve(status === null ? null : fromProxy(status), 200);
    await signInWithCode('code');
    expect(accessDenial.getState()).toBeNull();
    await redeemCode();
    expect(requests.map(({ body }) => body)).toEqual(['code', 'code']);
  });

  it('that was rejected stays the reason until a socket opens', async () => {
    serve(403, 401);
    await signInWithCode('used');
    await checkAccess();
    expect(accessDenial.getState()).toBe('codeRejected');
    noteAdmitted();
    expect(accessDenial.getState()).toBeNull();
  });
});

it.each([
  ['/clusters/a/wall.html?wall=a1&scale=1.2', 'session?wall=a1'],
  ['/wall.html?scale=1.2', 'session'],
  ['/index.html?wall=a1', 'session'],
])('the page %s asks for %s', async (page, url) => {
  visit(page);
  const requests = serve(200);
  await checkAccess();
  expect(requests).toMatchObject([{ url }]);
});

describe('the check after a lost socket', () => {
  it.each([
    [200, true, null],
    [401, false, 'ended'],
    [410, false, 'revoked'],
    [null, false, null],
  ])('takes the response %s as admitted: %s, denial: %s', async (status, isAdmitted, denial) => {
    serve(status);
    expect([await checkAccess(), accessDenial.getState()]).toEqual([isAdmitted, denial]);
  });

  it('does not tell a wall that it is signed out when a proxy refuses it', async () => {
    visit('/wall.html?wall=a1');
    serve(fromProxy(401));
    expect([await checkAccess(), accessDenial.getState()]).toEqual([false, null]);
  });

  it('ignores a refusal that arrives after a socket has opened', async () => {
    serve(401);
    const check = checkAccess();
    noteAdmitted();
    await check;
    expect(accessDenial.getState()).toBeNull();
  });
});

it.each([
  [200, null, 'signedOut'],
  [401, null, 'signedOut'],
  [409, 'byProxy', null],
  [500, 'noResponse', null],
  [null, 'noResponse', null],
])('signing out with the response %s fails with: %s', async (status, fault, denial) => {
  serve(status);
  expect([await signOutOfService(), accessDenial.getState()]).toEqual([fault, denial]);
});
