import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { encodeAccount, encodeOperator, encodeUser } from '@nats-io/jwt';
import { createAccount, createOperator, createUser } from '@nats-io/nkeys';
import { describe, expect, it, onTestFinished } from 'vitest';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { dialFailure, dialTarget, natsHome, valueOf } from '#testing/nats-home.ts';
import { credentialsFile } from '#testing/user-credentials.ts';
import { subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';

const { path: binary } = await ensureNatsServer({ line: newestLine });
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 60_000 });
const stateOf = ({ state, problem }: Transport) => [state, problem?.cause ?? problem?.code].join(' ').trim();
const past = { notBeforeDate: new Date('2020-01-01'), notAfterDate: new Date('2020-02-01') };

async function start(options: Partial<ClusterOptions> = {}) {
  const cluster = await startCluster({ binary, names: ['n1'], websocket: false, ...options });
  onTestFinished(() => cluster.dispose());
  const url = `localhost:${cluster.server('n1').clientPort}`;
  return { cluster, url, admin: { url, ...cluster.logins.admin } };
}

async function expectReplies(transport: Transport): Promise<void> {
  const reply = await transport.request(subject('$SYS', 'REQ', 'SERVER', 'PING'), '', { deadlineMs: 30_000 });
  expect(reply.ok).toBe(true);
}

describe('a port that is not for clients', () => {
  it('is named as such', async () => {
    const home = natsHome();
    const { cluster, url } = await start({ websocket: true });
    const { monitorUrl, wsUrl, configPath } = cluster.server('n1');
    const route = /cluster \{[^}]*listen: "(.*)"/.exec(readFileSync(configPath, 'utf8'))?.[1];
    const urls = [
      new URL(monitorUrl).host,
      new URL(wsUrl).host,
      route,
      `ws://${url}`,
      monitorUrl.replace('http', 'ws'),
    ];
    const failures = await Promise.all(urls.map((one, index) => dialFailure(home.target({ url: one }, `c${index}`))));
    for (const failure of failures) expect(failure).toContain('is not a port for NATS clients');
  });
});

describe('without TLS', () => {
  it('explains a wrong password, missing credentials and a closed port', async () => {
    const { target } = natsHome();
    const { cluster, url, admin } = await start();
    expect(await dialFailure(target({ ...admin, password: 'wrong' }))).toMatch(
      /rejected the user or the password.*auth callout.*auth_users/s,
    );
    expect(await dialFailure(target({ url }))).toContain('requires credentials');
    expect(await dialFailure(target({ ...admin, tls_first: true }))).toContain('Leave out --tlsfirst');
    await cluster.kill('n1');
    expect(await dialFailure(target(admin))).toContain('Nothing listens');
  });

  it('is refused after the password has changed, and live once its file has', async () => {
    const { target, write } = natsHome();
    const { cluster, admin } = await start({ passwords: { admin: 'old-secret' } });
    const transport = valueOf(
      await dialTarget(target({ ...admin, password: `file://${write('pw', 'old-secret\n')}` })),
    );
    const accounts = join(cluster.dir, 'accounts.conf');
    writeFileSync(accounts, readFileSync(accounts, 'utf8').replace('old-secret', 'new-secret'));
    await cluster.restart('n1');
    await eventually(() => stateOf(transport)).toBe('refused wrongPassword');
    write('pw', '');
    await eventually(() => stateOf(transport)).toBe('refused fileUnusable');
    write('pw', 'new-secret\n');
    await eventually(() => stateOf(transport)).toBe('live');
    await expectReplies(transport);
  });

  it.each(['admin:outdated', 'outdated-token'])(
    'turns to the NKey if the URL has %s, and keeps to it',
    async (inUrl) => {
      const { target, write } = natsHome();
      const key = createUser();
      const text = `accounts { SYS { users: [{ nkey: ${key.getPublicKey()} }] } }\nsystem_account: SYS`;
      const { cluster, url } = await start({ accounts: { text, logins: {} as Cluster['logins'] } });
      const context = target({ url: `${inUrl}@${url}`, nkey: write('seed', new TextDecoder().decode(key.getSeed())) });
      expect(context.notes.join()).toContain('Conclave tries the NKey');
      const transport = valueOf(await dialTarget(context));
      await expectReplies(transport);
      await cluster.kill('n1');
      await eventually(() => stateOf(transport)).not.toBe('live');
      await cluster.start('n1');
      await eventually(() => stateOf(transport)).toBe('live');
    },
  );

  it('explains credentials outside their dates, and takes up renewed ones', async () => {
    const { target, write } = natsHome();
    const [operator, account, user] = [createOperator(), createAccount(), createUser()];
    const id = account.getPublicKey();
    const limits = { conn: -1, subs: -1, data: -1, payload: -1 };
    const text = `operator: ${await encodeOperator('OP', operator, { system_account: id })}
      resolver: MEMORY
      resolver_preload: { ${id}: ${await encodeAccount('SYS', account, { limits }, { signer: operator })} }`;
    const { cluster, url } = await start({ accounts: { text, logins: {} as Cluster['logins'] } });
    const creds = async (dates: { exp?: number; nbf?: number }) => {
      const jwt = await encodeUser('sys', user, account, {}, dates);
      return { url, creds: write('sys.creds', credentialsFile(jwt, new TextDecoder().decode(user.getSeed()))) };
    };
    expect(await dialFailure(target(await creds({ exp: 1e9 })))).toContain('expired at 2001-09-09 01:46:40 UTC');
    expect(await dialFailure(target(await creds({ nbf: 4e9 })))).toMatch(/future \(2096-10-02 .*clock/);
    const transport = valueOf(await dialTarget(target(await creds({}))));
    await creds({ exp: 1e9 });
    await cluster.restart('n1');
    await eventually(() => stateOf(transport)).toBe('refused expiredCredentials');
    await creds({});
    await eventually(() => stateOf(transport)).toBe('live');
  });
});

describe('with TLS', () => {
  it.each([false, true])(
    'explains certificates and takes up a new one (handshake first: %s)',
    async (handshakeFirst) => {
      const { dir, target } = natsHome();
      const certificates = await makeCertificates(dir, ['localhost']);
      const { cluster, admin } = await start({ clientTls: { certificates, verify: true, handshakeFirst } });
      const { caFile: ca, client } = certificates;
      const trusting = { ...admin, ca, tls_first: handshakeFirst };
      const all = { ...trusting, cert: client.certFile, key: client.keyFile };
      expect(await dialFailure(target({ ...all, ca: '' }))).toContain('CA that is not trusted');
      expect(await dialFailure(target({ ...all, url: all.url.replace('localhost', '127.0.0.1') }))).toContain(
        'another name',
      );
      expect(await dialFailure(target(trusting))).toContain('requires a client certificate');
      if (handshakeFirst) expect(await dialFailure(target({ ...all, tls_first: false }))).toContain('Add --tlsfirst');

      const transport = valueOf(await dialTarget(target(all)));
      await certificates.issue('client', past);
      transport.redial();
      await eventually(() => stateOf(transport)).toBe('refused clientCertificateRejected');
      await certificates.issue('client');
      await eventually(() => stateOf(transport)).toBe('live');
      await expectReplies(transport);

      await certificates.issue('server', past);
      await cluster.restart('n1');
      expect(await dialFailure(target(all))).toContain('certificate has expired');
    },
  );

  it('connects over WebSocket, encrypted whenever there is a CA', async () => {
    const { dir, target } = natsHome();
    const { caFile: ca, server } = await makeCertificates(dir);
    const { cluster, admin } = await start({ websocket: true, certificate: server });
    const { wsUrl } = cluster.server('n1');
    await expectReplies(valueOf(await dialTarget(target({ ...admin, url: wsUrl, ca }))));
    const url = wsUrl.replace('ws:', 'wss:');
    expect(await dialFailure(target({ ...admin, url }))).toContain('CA that is not trusted');
    expect(await dialFailure(target({ ...admin, url, ca, password: 'wrong' }))).toContain('rejected the user');
  });

  it('fails over to an advertised address by the configured name, also after a restart', async () => {
    const { dir, target } = natsHome();
    const certificates = await makeCertificates(dir, ['localhost']);
    const { cluster, admin } = await start({ names: ['n1', 'n2'], clientTls: { certificates } });
    const prod = target({ ...admin, ca: certificates.caFile });
    let remembered: readonly string[] = [];
    const transport = valueOf(await dialTarget(prod, { remembered, remember: (urls) => (remembered = urls) }));
    await eventually(() => remembered).toContain(`tls://127.0.0.1:${cluster.server('n2').clientPort}`);
    await cluster.kill('n1');
    await eventually(() => transport.server?.name).toBe('n2');
    expect(valueOf(await dialTarget(prod, { remembered, remember: () => undefined })).server?.name).toBe('n2');
  });
});
