import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { systemClock } from '#engine/system-clock.ts';
import { ok } from '#lib/result.ts';
import { valueOf } from '#testing/nats-home.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { providerFetch } from '#service/oidc/provider-fetch.ts';
import { post } from '#service/webhook/post.ts';
import { readWebhookSetup } from '#service/webhook/setup.ts';
import { proxyFor } from './outbound.ts';

it.each([
  ['https://chat.example', '', true],
  ['https://chat.example', 'hat.example, chat.example:8443', true],
  ['https://a.chat.example', 'other, Chat.example', false],
  ['https://a.chat.example', '*.example', false],
  ['https://chat.example', '.example:443', false],
  ['https://chat.example', '*', false],
  ['https://198.51.100.7', '198.51.100.0/24', false],
  ['https://198.51.100.7', '100.7,203.0.113.0/24', true],
  ['https://localhost', '', false],
  ['http://alertmanager:9093', '', false],
])('%s with NO_PROXY=%s uses the proxy: %s', (url, NO_PROXY, isUsed) => {
  expect(valueOf(proxyFor(new URL(url), { https_proxy: 'proxy:3128', NO_PROXY }))?.host).toBe(
    isUsed ? 'proxy:3128' : undefined,
  );
});

it('tunnels through the proxy, which gets its password and no path, and still checks the certificate', async () => {
  const { caFile, server } = await makeCertificates(temporaryFolder(), ['chat.test']);
  const tls = { cert: readFileSync(server.certFile), key: readFileSync(server.keyFile) };
  const receiver = createSecureServer(tls, (request, response) => response.end(request.url));
  const seen = new Set<string>();
  const proxy = createServer().on('connect', ({ url, headers }, socket) => {
    seen.add(`${url} ${headers['proxy-authorization']}`);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    receiver.emit('connection', socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const env = {
    HTTPS_PROXY: `http://a:b@127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    CONCLAVE_WEBHOOK_URL: 'https://chat.test/hook',
  };

  const endpoint = valueOf(valueOf(readWebhookSetup({}, env))!.endpoint());
  expect(await post(endpoint, { id: '1', body: '{}' }, systemClock())).toEqual({
    kind: 'network',
    code: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  });
  const trusting = providerFetch({
    cas: () => ok([readFileSync(caFile, 'utf8')]),
    proxyFor: (url) => proxyFor(url, env),
  });
  const reply = await trusting(env.CONCLAVE_WEBHOOK_URL, {
    method: 'GET',
    headers: {},
    body: null,
    redirect: 'manual',
  });
  expect(await reply.text()).toBe('/hook');
  expect([...seen]).toEqual(['chat.test:443 Basic YTpi']);
});
