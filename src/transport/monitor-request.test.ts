import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, expect, it } from 'vitest';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { checkMonitorOrigin, requestMonitor } from './monitor-request.ts';

const server = createServer(({ url }, response) => {
  if (url === '/moved') response.writeHead(302, { location: '/small' }).end();
  else if (url === '/missing') response.writeHead(404).end();
  else if (url !== '/silent') response.end(url === '/small' ? 'a' : 'a'.repeat(101));
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const origin = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
const clock = fakeClock();
const get = (path: string) =>
  requestMonitor(origin, path, clock, { deadlineMs: 1000, maxBytes: 100, signal: new AbortController().signal });

afterAll(() => server.close().closeAllConnections());

it.each([
  ['/small', { ok: true, value: Uint8Array.of(97) }],
  ['/missing', { ok: true, value: null }],
  ['/large', { ok: false, error: 'notStreaming' }],
  ['/moved', { ok: false, error: 'notStreaming' }],
])('reports %s', async (path, expected) => {
  expect(await get(path)).toEqual(expected);
});

it('gives up at the deadline', async () => {
  const response = get('/silent');
  await clock.advance(1000);
  expect(await response).toEqual({ ok: false, error: 'silent' });
});

it.each(['http://me:secret@stan', 'http://stan/secret', 'http://stan?secret', 'nats://secret'])(
  'refuses %s as an origin, without repeating its secret',
  (text) => {
    expect(checkMonitorOrigin(text).ok).toBe(false);
    expect(JSON.stringify(checkMonitorOrigin(text))).not.toContain('secret');
  },
);
