import { expect, it, onTestFinished } from 'vitest';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { serverName } from '#domain/base/ids.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';
import { prepareBareServers } from '#testing/bare-server.ts';
import { englishTranslator } from '#text/english.ts';
import { serveCluster } from '#testing/monitored-cluster.ts';
import { reportOfView } from './report-of-view.ts';

const system = 'accounts { "$SYS" { users: [{ user: admin, password: p }] } }';
const users = 'authorization { users: [{ user: app, password: p }] }';

it.each([
  { setUp: 'only a system user', config: system, anonymous: 'anonymousAccepted', plain: 'client' },
  { setUp: 'users and TLS', config: `${system}\n${users}\nTLS`, anonymous: 'passed', plain: undefined },
  {
    setUp: 'an open WebSocket listener beside them',
    config: `${system}\n${users}\nTLS\nwebsocket { listen: "127.0.0.1:-1", no_tls: true, no_auth_user: app }\nmqtt { listen: "127.0.0.1:-1" }`,
    anonymous: 'anonymousListener',
    plain: 'mqtt, websocket',
  },
])('finds who can get in, and who can listen, with $setUp', async ({ config, anonymous, plain }) => {
  const [server] = await prepareBareServers('2.15', 1, onTestFinished);
  const { caFile, server: files } = await makeCertificates(server.place.dir);
  const tls = `tls { cert_file: "${files.certFile}", key_file: "${files.keyFile}" }`;
  await server.start(
    server.config(`${config.replace('TLS', tls)}\nserver_metadata { repo: "https://me:hunter2@example.com" }`),
  );
  const flags = {
    server: `127.0.0.1:${server.place.ports.client}`,
    user: 'admin',
    ...(config.includes('TLS') && { tlsca: caFile }),
  };
  const { holder } = await serveCluster(flags, { NATS_PASSWORD: 'p' });
  const t = englishTranslator();
  const item = (id: string) => reportOfView(t, holder.view, false)?.items.find((one) => one.id === id);

  await expect.poll(() => item('anonymous')?.problems[0]?.code ?? item('anonymous')?.state).toBe(anonymous);
  expect(item('tls')?.problems[0]?.evidence).toBe(plain && `These listeners do not require TLS: ${plain}.`);
  expect(item('redundancy')?.state).toBe('failed');
  const { rawReply } = holder.session!.modules!.get(UsageModule).operations;
  const raw = JSON.stringify(await rawReply!({ server: serverName('n1'), request: 'VARZ' }, {} as never));
  expect(raw).toContain('https://[REDACTED]@example.com');
});
