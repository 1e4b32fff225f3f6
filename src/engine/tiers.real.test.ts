import '#testing/engine/websocket.ts';
import { encodeAccount, encodeOperator, encodeUser } from '@nats-io/jwt';
import { createAccount, createOperator, createUser, type KeyPair } from '@nats-io/nkeys';
import { connect, credsAuthenticator } from 'nats.ws';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { readAccounts } from '#testing/engine/usage.ts';
import { credentialsFile } from '#testing/user-credentials.ts';

const unlimited = { subs: -1, data: -1, payload: -1, imports: -1, exports: -1, wildcards: true, conn: -1, leaf: -1 };
const tiers = { R1: { disk_storage: 5000, streams: 2 }, R3: { disk_storage: 10_000, mem_storage: -1, consumer: 5 } };

async function credentialsOf(account: KeyPair): Promise<string> {
  const user = createUser();
  return credentialsFile(await encodeUser('ada', user, account), new TextDecoder().decode(user.getSeed()));
}

it('in operator mode the system account knows all limits, and the account’s API adds each tier’s usage and refuses scaling beyond it', async () => {
  const [operator, system, shop] = [createOperator(), createAccount(), createAccount()];
  const signed = { signer: operator };
  const limits = { ...unlimited, conn: 4, leaf: 0, tiered_limits: tiers };
  const text = `operator: ${await encodeOperator('OP', operator, { system_account: system.getPublicKey() })}
resolver: MEMORY
resolver_preload: {
  ${system.getPublicKey()}: ${await encodeAccount('SYS', system, { limits: unlimited }, signed)}
  ${shop.getPublicKey()}: ${await encodeAccount('SHOP', shop, { limits }, signed)}
}`;
  const none = { user: 'none', password: 'none' };
  const cluster = await startCluster({
    binary: (await ensureNatsServer({ line: newestLine })).path,
    names: ['n1', 'n2', 'n3'],
    accounts: { text, logins: { admin: none, observer: none, orders: none, app: none } },
  });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const urls = cluster.servers.map(({ wsUrl }) => wsUrl);
  const shopUser = await credentialsOf(shop);
  const client = await connect({
    servers: urls,
    authenticator: credsAuthenticator(new TextEncoder().encode(shopUser)),
  });
  onTestFinished(() => client.close());
  const create = async () => {
    const config = JSON.stringify({ name: 'S', subjects: ['s'], num_replicas: 3 });
    const reply = await client.request('$JS.API.STREAM.CREATE.S', config, { timeout: 5000 }).catch(() => null);
    return reply !== null && !('error' in reply.json<object>());
  };
  await waitFor(create, { what: 'the stream' });
  // Three replicas of 9,000 bytes exceed the configured 10,000, which the servers apply to one replica.
  const publish = () => client.request('s', new Uint8Array(9000 - 31), { timeout: 10_000 }).catch(() => null);
  expect((await waitFor(publish, { what: 'the stream’s subject' })).json()).toMatchObject({ seq: 1 });

  const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
  onTestFinished(() => page.close());
  const signIn = (creds: string) => ({ urls, credentials: { kind: 'creds', text: creds } as const, inboxPrefix: null });
  await page.call('connect', { ...signIn(await credentialsOf(system)), accountPrefix: '{account}.$JS.API' });
  const read = async () => (await readAccounts(page)).accounts.find(({ name }) => name === 'SHOP');
  const settled = async () => {
    const account = await read();
    return account?.jetStream?.storage === 27_000 && account.jetStream.quotas[1]?.streams.used === 1 ? account : null;
  };
  expect(await waitFor(settled, { what: 'the stream and its three replicas' })).toMatchObject({
    ...{ maxConnections: 4, maxLeafNodes: 0, traffic: { connections: 1 } },
    jetStream: {
      quotas: [
        { tier: 'R1', storage: { used: null, limit: 5000 }, memory: { limit: 0 }, streams: { used: 0, limit: 2 } },
        {
          tier: 'R3',
          storage: { used: null, limit: 30_000 },
          streams: { limit: 'unlimited' },
          consumers: { limit: 5 },
        },
      ],
    },
  });

  await page.call('connectAccount', { ...signIn(shopUser), account: accountId(shop.getPublicKey()) });
  expect((await read())?.jetStream?.quotas).toMatchObject([
    { tier: 'R1', storage: { used: 0, limit: 5000 }, streams: { limit: 2 } },
    { tier: 'R3', storage: { used: 27_000, limit: 30_000 }, memory: { limit: 'unlimited' }, factor: 3 },
  ]);

  // Each refusal of a plan is checked against the servers, which refuse the same request.
  const stream = streamKey(domainName(''), accountId(shop.getPublicKey()), streamName('S'));
  async function update(settings: object) {
    const config = JSON.stringify({ name: 'S', subjects: ['s'], num_replicas: 3, ...settings });
    const reply = await client.request('$JS.API.STREAM.UPDATE.S', config, { timeout: 10_000 });
    return reply.json<{ error?: { err_code: number } }>().error?.err_code;
  }
  async function permitOf(replicas: number) {
    const plan = await page.call('planCommand', { kind: 'streamScale', stream, replicas });
    return plan.ok ? plan.value.permit : plan.error;
  }
  const expectPermit = (replicas: number, permit: object) =>
    expect.poll(() => permitOf(replicas), { timeout: 20_000 }).toEqual(permit);
  await expectPermit(1, { kind: 'allowed' });
  await expectPermit(2, { kind: 'refused', reason: 'noTier' });
  expect(await update({ num_replicas: 2 })).toBe(10120);
  expect(await update({ max_bytes: 9500 })).toBeUndefined();
  await expectPermit(1, { kind: 'refused', reason: 'tierTooSmall' });
  expect(await update({ num_replicas: 1, max_bytes: 9500 })).toBe(10047);
});
