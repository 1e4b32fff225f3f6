import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import type { Clock } from '#domain/base/clock.ts';
import { recordingTerminal } from '#testing/monitored-cluster.ts';
import { hastyClock, valueOf } from '#testing/nats-home.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { subject } from '#transport/subject.ts';
import type { GatherOptions } from '#transport/transport.ts';
import { readClusters } from '#service/clusters/read-clusters.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import { Monitoring } from './monitoring.ts';

/** Shortens the pauses between surveys and between look-ups, and no time limit. */
const clock: Clock = {
  ...hastyClock,
  after: (delay, run) => hastyClock.after([1000, 5000].includes(delay) ? 10 : delay, run),
};
const soon = <Value>(read: () => Value) => expect.poll(read, { timeout: 20_000 });
const huge = '18446744073709551613';

/** A server with a route to `peer`. */
function natsPort(id: string, peer = 'A'): RequestListener {
  const bodies: Record<string, string> = {
    varz: `"server_name":"${id}","version":"2.15.3","routes":1,"in_bytes":${huge}`,
    routez: `"routes":[{"remote_id":"${peer}"}]`,
    gatewayz: '"outbound_gateways":{}',
    jsz: `"account_details":[{"id":"APP","storage":${huge}}]`,
    connz: '"connections":[{"cid":1},{"cid":2,"subscriptions_list":["a.*"]},{"cid":3,"subscriptions_list":["b"]}]',
    leafz: `"padding":"${'x'.repeat(2000)}"`,
  };
  return ({ url = '' }, response) => {
    const endpoint = /^\/base\/(\w+)/.exec(url)?.[1] ?? '';
    if (endpoint === 'healthz') response.writeHead(503).end('{"status":"unavailable"}');
    else if (endpoint in bodies) response.end(`{"server_id":"${id}","now":"2026-01-01T00:00:00Z",${bodies[endpoint]}}`);
    else response.writeHead(404).end();
  };
}

async function listen(answer: RequestListener, ip = '127.0.0.1', wanted = 0, server: Server = createServer()) {
  await once(server.listen(wanted, ip), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const mock = { answer, port, url: `nats.test:${port}/base` };
  server.on('request', (request, response) => mock.answer(request, response));
  return mock;
}

async function monitor(url: string, ips = ['127.0.0.1'], flags: ServiceFlags = {}) {
  const { terminal, output } = recordingTerminal();
  const [setup] = valueOf(readClusters({ monitor: [url], ...flags }, {}, terminal));
  const resolve = () => Promise.resolve([...ips]);
  const monitoring = new Monitoring({ ...setup, wereReached: false, connectNats: vi.fn(), terminal, resolve });
  const opened = await monitoring.connect(
    { ...monitoring.signIn, maxReplyBytes: 1000 },
    clock,
    new AbortController().signal,
  );
  if (opened.ok) onTestFinished(() => opened.value.close());
  const ask = async (what: string, body = '', options: GatherOptions = { deadlineMs: 20_000 }) => {
    const gathered = await valueOf(opened).gather(subject('$SYS', 'REQ', ...what.split('.')), body, options);
    if (!gathered.ok) return gathered.error.code;
    const { replies, damaged } = gathered.value;
    return [
      ...replies.map(({ payload }) => new TextDecoder().decode(payload)),
      ...damaged.map(({ code }) => code),
    ].join();
  };
  const names = async () => (await ask('SERVER.PING.STATSZ')).match(/(?<="name":")\w+/g)?.sort();
  return { failure: opened.ok ? null : monitoring.explain(opened.error)?.problem, ask, names, output };
}

it('answers as the system account would, with exact counters', async () => {
  const { ask } = await monitor((await listen(natsPort('A'))).url);
  for (const what of ['SERVER.PING.STATSZ', 'SERVER.A.JSZ', 'ACCOUNT.APP.JSZ'])
    expect(await ask(what)).toContain(`":${huge}`);
  expect(await ask('ACCOUNT.OTHER.JSZ')).toContain('"error"');
  expect(await ask('SERVER.PING.HEALTHZ')).toContain('"data":{"status":"unavailable"}');
  expect(await ask('SERVER.PING.RAFTZ')).toContain('"data":{}');
  expect((await ask('SERVER.A.CONNZ', '{"filter_subject":"a.b","limit":9}')).match(/"cid":\d/g)).toEqual(['"cid":2']);
  expect(await ask('SERVER.PING.LEAFZ')).toBe('tooLarge');
  expect(await ask('SERVER.B.JSZ')).toBe('noResponders');
  expect(await ask('SERVER.A.RELOAD')).toBe('noResponders');
});

it('follows the addresses of a name, and counts a server once', async () => {
  const { url, port } = await listen(natsPort('A'));
  await Promise.all([listen(natsPort('A'), '127.0.0.2', port), listen(natsPort('B'), '127.0.0.3', port)]);
  const ips = ['127.0.0.1', '127.0.0.2'];
  const { names } = await monitor(url, ips);
  expect(await names()).toEqual(['A']);
  ips.push('127.0.0.3');
  await soon(names).toEqual(['A', 'B']);
  ips.splice(0, 2);
  await soon(names).toEqual(['B']);
});

it.each(['JSZ', 'HEALTHZ'])('takes no %s from a stranger that has taken over an address', async (what) => {
  const { url, port } = await listen(natsPort('A'));
  const second = await listen(natsPort('B'), '127.0.0.2', port);
  const { ask, names, output } = await monitor(url, ['127.0.0.1', '127.0.0.2']);
  second.answer = natsPort('X', 'Y');
  expect((await ask(`SERVER.PING.${what}`)).match(/"name":"\w"/g)).toEqual(['"name":"A"']);
  await soon(output).toContain('at 127.0.0.2 leads to a server that has no route');
  second.answer = natsPort('C');
  await soon(names).toEqual(['A', 'C']);
});

it('recognises a balanced address, later and at the start', async () => {
  const mock = await listen(natsPort('A', 'B'));
  const { names, output } = await monitor(mock.url);
  let turn = 0;
  mock.answer = (request, response) => natsPort(turn++ % 2 === 0 ? 'A' : 'B')(request, response);
  await soon(() => names().then(output)).toContain('is balanced');
  mock.answer = natsPort('A', 'B');
  await soon(names).toEqual(['A']);
  mock.answer = (request, response) => natsPort(turn++ % 2 === 0 ? 'A' : 'B')(request, response);
  expect((await monitor(mock.url)).failure).toContain('is balanced');
});

it('leaves one request with a frozen port, and passes on its late reply', async () => {
  const mock = await listen(natsPort('A'));
  const { ask } = await monitor(mock.url);
  const held: Parameters<RequestListener>[] = [];
  mock.answer = (...exchange) => held.push(exchange);
  const late = { isPossible: () => true, take: vi.fn() };
  expect(await ask('SERVER.PING.STATSZ', '', { deadlineMs: 100, late })).toBe('timeout');
  await Promise.all(['STATSZ', 'JSZ', 'HEALTHZ'].map((what) => ask(`SERVER.PING.${what}`, '', { deadlineMs: 100 })));
  await soon(() => held.length).toBe(1);
  for (const exchange of held) natsPort('A')(...exchange);
  await soon(() => late.take.mock.calls.length).toBe(1);
});

it('says what is at an address instead', async () => {
  const mock = await listen((_, response) => response.end('<html>'));
  expect((await monitor(mock.url)).failure).toContain('does not respond like the monitoring port');
  expect((await monitor(`https://${mock.url}`)).failure).toContain('does not offer TLS');
  expect((await monitor(mock.url, [])).failure).toContain('unknown host name');
  mock.answer = (_, response) => response.writeHead(302, { location: '/elsewhere' }).end();
  expect((await monitor(mock.url)).failure).toContain('redirect');
});

it('verifies the given name with the named CA', async () => {
  const { caFile: tlsca, server } = await makeCertificates(temporaryFolder(), ['nats.test']);
  const secure = createSecureServer({ cert: readFileSync(server.certFile), key: readFileSync(server.keyFile) });
  const { url } = await listen(natsPort('A'), '127.0.0.1', 0, secure);
  expect(await (await monitor(`https://${url}`, undefined, { tlsca })).names()).toEqual(['A']);
  expect((await monitor(`https://${url}`)).failure).toContain('not trusted');
  expect((await monitor(`https://other.${url}`, undefined, { tlsca })).failure).toContain('other names');
});
