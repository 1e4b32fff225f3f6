import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { isRecord } from '#lib/is-record.ts';
import { englishTranslator } from '#text/english.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { served } from '#testing/levels/served.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers, type BareServer } from '#testing/recipes/servers.ts';

vi.setConfig({ testTimeout: 180_000 });
const long = { timeout: 90_000, interval: 500 };

const accounts = `accounts {
  APP { jetstream: enabled, users: [{ user: app, password: app }] }
  SMALL { jetstream { max_file: 1000000 }, users: [{ user: small, password: small }] }
  "$SYS" { users: [{ user: sys, password: sys }] }
}`;
const configOf = (server: BareServer) =>
  server.config(accounts).replace('store_dir', 'max_file_store: 3000000, max_memory_store: 1000000, store_dir');

async function start(count: number) {
  const servers = await bareServers(newestLine, count);
  await Promise.all(servers.map((one) => one.start(configOf(one))));
  const service = await served(
    { server: `127.0.0.1:${servers[0].place.ports.client}` },
    { NATS_USER: 'sys', NATS_PASSWORD: 'sys' },
  );
  const findings = () => [...(service.holder.view?.rows('incidents')?.values() ?? [])].flatMap((one) => one.findings);
  const said = (code: string) =>
    findings()
      .filter((one) => one.code === code)
      .map((one) => describeFinding(englishTranslator(), one))[0];
  return { ...service, servers, said };
}

it('says that full storage rejects messages, also if it only lacks room for the next', async () => {
  const { servers, said } = await start(1);
  for (const [user, storage] of [
    ['small', 'file'],
    ['app', 'file'],
    ['app', 'memory'],
  ] as const) {
    const ask = await clientOf(servers[0], { user, pass: user });
    await ask(`$JS.API.STREAM.CREATE.${storage}`, { name: storage, storage });
    let reply: unknown;
    do reply = await ask(storage, ['x'.repeat(280_000)]);
    while (isRecord(reply) && !reply['error']);
  }
  for (const code of ['storageFull', 'memoryStoreFull', 'accountFull'])
    await expect.poll(() => said(code)?.title, long).toContain('full and rejecting messages');
});

it('takes no probe for a refused sign-in', async () => {
  const { servers, said, codes } = await start(1);
  const probes = { http: 'GET / HTTP/1.1\r\n\r\n', tls: '\u0016\u0003\u0001', tcp: '', silent: null };
  const timer = setInterval(() => {
    for (const probe of Object.values(probes)) {
      const socket = connect(servers[0].place.ports.client, '127.0.0.1')
        .on('error', () => undefined)
        .resume();
      if (probe !== null) socket.end(probe);
    }
  }, 200);
  onTestFinished(() => clearInterval(timer));
  await expect.poll(() => said('clientPortProbed')?.risk, long).toContain('probes');
  expect([codes(), said('signInsRefused')]).toEqual([[], undefined]);
  for (let tries = 0; tries < 40; tries += 1) await clientOf(servers[0], {});
  await expect.poll(() => said('signInsRefused'), long).toBeDefined();
});

it('names a new server as the possible replacement of a missing one', async () => {
  const { servers, said, model } = await start(3);
  await expect.poll(() => [model().servers.size, model().summary.mark], long).toEqual([3, 'ok']);
  const last = servers[2]!;
  last.process!.kill('SIGKILL');
  await once(last.process!, 'close');
  await expect.poll(() => said('serverSilent')?.steps.at(-1), long).toContain('replace it');
  rmSync(`${last.place.dir}/jetstream`, { recursive: true });
  await last.start(configOf(last).replace('server_name: n3', 'server_name: n4'));
  await expect.poll(() => said('serverSilent')?.steps.at(-1), long).toContain('since it left: n4.');
});
