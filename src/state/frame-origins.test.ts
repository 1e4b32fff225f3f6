import { expect, it, vi } from 'vitest';
import { err, ok } from '#lib/result.ts';
import { readFrameOrigins } from './frame-origins.ts';

function read(reply: Response) {
  vi.stubGlobal('fetch', () => Promise.resolve(reply));
  return readFrameOrigins();
}

it.each([
  'https://cloud.example.com',
  'https://cloud.example.com:8443',
  'https://xn--bcher-kva.example',
  'https://10.0.0.1',
  'http://localhost:3000',
  'http://app.localhost',
  'http://127.0.0.1:8080',
])('%s can be a host, whatever is wrong with other settings', async (origin) => {
  expect(await read(Response.json({ audit: 1, embed: { origins: [origin] } }))).toEqual(ok([origin]));
});

it.each([
  '*',
  'https:',
  'https://*.example.com',
  'https://cloud.example.com:*',
  'https://cloud.example.com/',
  'https://cloud.example.com/console',
  'https://cloud.example.com:443',
  'https://cloud.example.com:99999',
  'https://Cloud.example.com',
  'https://one.example https://two.example',
  'https://one.example;',
  'cloud.example.com',
  'http://cloud.example.com',
  'http://localhost.example.com',
  'http://127.0.0.1.example.com',
  'null',
  "'self'",
  null,
])('%j makes the whole list invalid', async (origin) => {
  expect(await read(Response.json({ embed: { origins: ['https://cloud.example.com', origin] } }))).toEqual(
    err({ kind: 'wrong', field: 'embed.origins.1', part: 'embed' }),
  );
});

it('there are none by default, which is not the same as a file that cannot be read', async () => {
  expect(await read(Response.json({}))).toEqual(ok([]));
  expect(await read(new Response('', { status: 404 }))).toEqual(ok([]));
  expect(await read(new Response('', { status: 502 }))).toEqual(err({ kind: 'status', status: 502 }));
});
