import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { servePages, type PageServer } from './page-server.ts';

const code = 'c0de-c0de';
const panel = vi.fn((command: unknown) =>
  command === 'impossible' ? Promise.reject(new Error('n3 is frozen')) : Promise.resolve({ command }),
);
let pages: PageServer;
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(`${tmpdir()}/conclave-pages-`);
  mkdirSync(`${folder}/root/assets`, { recursive: true });
  mkdirSync(`${folder}/root/.vite`);
  writeFileSync(`${folder}/root/index.html`, '<!doctype html><title>index</title>');
  writeFileSync(`${folder}/root/embed.html`, '<!doctype html><title>embed</title>');
  writeFileSync(`${folder}/root/assets/engine-full-1.js`, 'export {};');
  writeFileSync(`${folder}/root/.vite/manifest.json`, '{}');
  writeFileSync(`${folder}/secret.txt`, 'outside');
  pages = await servePages({
    root: `${folder}/root`,
    wsOrigins: ['ws://127.0.0.1:9'],
    config: { embed: { origins: ['https://console.example'] } },
    demo: {
      code,
      panel,
      credentials: () => ({ name: 'C1', urls: ['ws://127.0.0.1:9'], logins: { admin: { user: 'admin' } } }),
    },
  });
});

afterAll(async () => {
  await pages.close();
  rmSync(folder, { recursive: true });
});

/** @param path sent as it is, which `fetch` would not do */
function ask(
  path: string,
  {
    method = 'GET',
    headers = {},
    body,
    port = pages.port,
  }: { method?: string; headers?: Record<string, string>; body?: string; port?: number } = {},
): Promise<{ status: number; headers: IncomingHttpHeaders; body: string }> {
  return new Promise((resolve, reject) => {
    const sent = request({ host: '127.0.0.1', port, path, method, headers }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => (text += chunk));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body: text }));
    });
    sent.on('error', reject);
    sent.end(body);
  });
}

describe('pages', () => {
  test.each(['/', '/assets/engine-full-1.js', '/nothing', '/demo/credentials'])(
    'every response carries the policy, including %s',
    async (path) => {
      const policy = (await ask(path)).headers['content-security-policy'];
      expect(policy).toContain("default-src 'none'");
      expect(policy).toContain("connect-src 'self' ws://127.0.0.1:9;");
      expect(policy).toContain("frame-ancestors 'none'");
    },
  );

  test('only the embedded document may be framed, and only by the listed origins', async () => {
    const embed = await ask('/embed.html');
    expect(embed.headers['content-security-policy']).toContain('frame-ancestors https://console.example');
    expect(embed.headers['x-frame-options']).toBeUndefined();
    expect((await ask('/')).headers['x-frame-options']).toBe('DENY');
  });

  test('a foreign Host is rejected', async () => {
    const reply = await ask('/', { headers: { host: `attacker.example:${pages.port}` } });
    expect(reply.status).toBe(421);
    expect(reply.body).not.toContain('index');
  });

  test.each([
    '/../secret.txt',
    '/%2e%2e/secret.txt',
    '/assets/..%2f..%2fsecret.txt',
    '/.vite/manifest.json',
    '/%00',
    '/%',
  ])('nothing outside the build is served: %s', async (path) => {
    expect((await ask(path)).status).toBe(404);
  });

  test.each([
    ['GET', '//', 400],
    ['GET', '///?x', 400],
    ['GET', 'http://', 400],
    ['GET', 'http://[', 400],
    ['GET', '/\\', 400],
    ['OPTIONS', '*', 405],
    ['GET', '/%ff', 404],
    ['GET', `/${'x'.repeat(8000)}`, 404],
    ['GET', '/?%', 200],
  ])('a malformed URL gets a response and the server keeps serving: %s %.20s', async (method, path, status) => {
    expect((await ask(path, { method })).status).toBe(status);
    expect((await ask(path, { method, headers: { host: 'attacker.example' } })).status).toBe(421);
    expect((await ask('/')).status).toBe(200);
  });

  test('hashed files are cached indefinitely, and documents are revalidated', async () => {
    expect((await ask('/assets/engine-full-1.js')).headers['cache-control']).toContain('immutable');
    expect((await ask('/')).headers['cache-control']).toBe('no-cache');
  });
});

describe("the demo's panel", () => {
  const post = (body: object, headers?: Record<string, string>, method = 'POST') =>
    ask('/demo/panel', {
      method,
      headers: { 'content-type': 'application/json', origin: pages.url, ...headers },
      body: JSON.stringify(body),
    });

  test('takes a command from a same-origin page that knows the code, and says why one has failed', async () => {
    expect(await post({ code, command: 'possible' })).toMatchObject({ status: 200, body: '{"command":"possible"}' });
    expect(await post({ code, command: 'impossible' })).toMatchObject({
      status: 409,
      body: expect.stringContaining('n3 is frozen') as unknown,
    });
  });

  test('takes none from another origin, from a form, or by another method', async () => {
    panel.mockClear();
    const body = { code, command: 'possible' };
    expect((await post(body, { origin: 'http://other.example' })).status).toBe(403);
    expect((await post(body, { 'content-type': 'text/plain' })).status).toBe(415);
    expect((await post(body, {}, 'PUT')).status).toBe(405);
    expect(panel).not.toHaveBeenCalled();
  });
});

describe("the demo's credentials", () => {
  const json = { 'content-type': 'application/json' };
  const own = () => ({ ...json, origin: pages.url });

  test('are served to a same-origin page that knows the code', async () => {
    const reply = await ask('/demo/credentials', { method: 'POST', headers: own(), body: JSON.stringify({ code }) });
    expect(reply.status).toBe(200);
    expect(JSON.parse(reply.body)).toHaveProperty('name', 'C1');
    expect(reply.headers['cache-control']).toBe('no-store');
  });

  test.each([
    ['GET', {}, undefined, 405],
    ['POST', { ...json, origin: 'http://attacker.example' }, JSON.stringify({ code }), 403],
    ['POST', json, JSON.stringify({ code }), 403],
  ])('are refused: %s %j', async (method, headers, body, status) => {
    const reply = await ask('/demo/credentials', { method, headers, ...(body === undefined ? {} : { body }) });
    expect(reply.status).toBe(status);
    expect(reply.body).not.toContain('admin');
  });

  test('are refused when the body is longer than any code', async () => {
    const reply = await ask('/demo/credentials', { method: 'POST', headers: own(), body: 'x'.repeat(5000) });
    expect(reply.status).toBe(413);
  });

  test('are unavailable until the cluster is up, without stopping the page server', async () => {
    const told = vi.spyOn(console, 'error').mockReturnValue();
    const early = await servePages({
      root: `${folder}/root`,
      wsOrigins: [],
      demo: {
        code,
        credentials: () => {
          throw new Error('no cluster yet');
        },
      },
    });
    const headers = { ...json, origin: early.url };
    const asked = { method: 'POST', headers, body: JSON.stringify({ code }), port: early.port };
    const reply = await ask('/demo/credentials', asked);
    expect(reply).toMatchObject({ status: 500, body: expect.not.stringContaining('no cluster yet') as unknown });
    expect((await ask('/', { port: early.port })).status).toBe(200);
    expect(told).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ message: 'no cluster yet' }));
    told.mockRestore();
    await early.close();
  });

  test('are refused to a plain form, and to everyone after twenty wrong codes', async () => {
    const form = { 'content-type': 'text/plain', origin: pages.url };
    expect(
      (await ask('/demo/credentials', { method: 'POST', headers: form, body: JSON.stringify({ code }) })).status,
    ).toBe(415);
    for (let attempt = 0; attempt < 20; attempt++) {
      const body = JSON.stringify({ code: attempt % 2 === 0 ? `wrong${attempt}` : attempt });
      // The panel has the same guard, and its wrong codes count too.
      const path = attempt < 10 ? '/demo/credentials' : '/demo/panel';
      expect((await ask(path, { method: 'POST', headers: own(), body })).status).toBe(403);
    }
    expect(
      (await ask('/demo/credentials', { method: 'POST', headers: own(), body: JSON.stringify({ code }) })).status,
    ).toBe(429);
  });
});
