import { beforeEach, describe, expect, it, vi } from 'vitest';
import {
  accessDenial,
  checkAccess,
  noteAdmitted,
  redeemCode,
  signInWithCode,
  signOutOfService,
} from './service-access';

/** Responds with these statuses in turn. `null`: no response. Returns the requests. */
function serve(...statuses: (number | null)[]): readonly (RequestInit & { url: string })[] {
  const requests: (RequestInit & { url: string })[] = [];
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => {
    const status = statuses[requests.push({ ...init, url }) - 1] ?? null;
    return status === null ? Promise.reject(new TypeError('failed')) : Promise.resolve(new Response('', { status }));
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

  it.each([null, 404, 502])('is tried again after the response %s', async (status) => {
    const requests = serve(status, 200);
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
