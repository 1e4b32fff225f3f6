import '#testing/engine/websocket.ts';
import { afterAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { unloadedAccountsMarker, type Command } from '#domain/actions/commands/command.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import { systemClock } from '#engine/system-clock.ts';
import { signedAccounts } from '#testing/account-worlds.ts';
import { startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { connectTransport } from '#transport/connect.ts';
import { subject } from '#transport/subject.ts';
import { createCommands } from './create-commands.ts';

interface Jsz {
  readonly account_details?: readonly { readonly id: string }[];
}

let cluster: Cluster | undefined;
let page: TestPage | undefined;
afterAll(async () => {
  page?.close();
  await cluster?.dispose();
});

const within = { timeout: 30_000 };

it('an account without clients whose R1 stream is on a dead server is not reported, and its loss must be confirmed', async () => {
  const world = await signedAccounts();
  const servers = await startCluster({
    binary: (await ensureNatsServer({ line: newestLine })).path,
    names: ['n1', 'n2', 'n3'],
    accounts: world.accounts,
  });
  cluster = servers;
  await servers.waitUntilHealthy();
  await servers.waitForMetaLeader();
  // No other server may ever have had a client of the account: it would keep a directory for the account and load it
  // again.
  const dead = 'n3';
  const login = { urls: [servers.server(dead).wsUrl], credentials: world.of.ORDERS, inboxPrefix: null };
  const client = await connectTransport(login, systemClock(), new AbortController().signal);
  if (!client.ok) throw new Error(client.error.code);
  const create = subject('$JS', 'API', 'STREAM', 'CREATE', 'IDLE');
  const body = JSON.stringify({ name: 'IDLE', placement: { tags: servers.server(dead).tags } });
  const made = async () => {
    const reply = await client.value.request(create, body, { deadlineMs: 4000 });
    return reply.ok && !('error' in (JSON.parse(new TextDecoder().decode(reply.value.payload)) as object));
  };
  await waitFor(made, { what: 'the stream', timeoutMs: 60_000 });
  client.value.close();

  const accountsOn = async (name: string) =>
    ((await servers.monitor(name, '/jsz?accounts=true')) as Jsz).account_details ?? [];
  const left = ['n1', 'n2'];
  await servers.kill(dead);
  // Restart them together: a server that starts while another still has the account loaded may learn about it from that
  // one.
  for (const name of left) await servers.stop(name);
  await Promise.all(left.map((name) => servers.start(name)));
  await servers.waitForMetaLeader();
  for (const name of left) expect((await accountsOn(name)).map(({ id }) => id)).not.toContain(world.ids.ORDERS);

  const opened = startTestPage({ commands: () => Promise.resolve(createCommands) });
  page = opened;
  const address = { urls: left.map((name) => servers.server(name).wsUrl), accountPrefix: '{account}.$JS.API' };
  expect(await opened.call('connect', { ...address, credentials: world.system, inboxPrefix: null })).toMatchObject({
    ok: true,
  });
  const removal = (accounts: readonly string[]): Command => ({
    kind: 'serverRemove',
    domain: domainName(''),
    target: { kind: 'peer', id: peerIdOf(serverName(dead)) },
    givenUp: { streams: 0, accounts },
  });
  const planned = async (accounts: readonly string[]) => {
    const plan = await opened.call('planCommand', removal(accounts));
    if (!plan.ok || plan.value.effect.kind !== 'serverGoes') throw new Error('no plan');
    return { ...plan.value.effect, permit: plan.value.permit };
  };
  // Another account's streams may not be listed yet, and a health check makes a server load this account.
  const isKept = (accounts: readonly string[]) =>
    accounts.at(-1) === unloadedAccountsMarker &&
    accounts.every((name) => name === unloadedAccountsMarker || name === 'ORDERS');
  await expect
    .poll(async () => {
      const { permit, lost, unknownAccounts } = await planned([]);
      return { permit, lost, isKept: isKept(unknownAccounts) };
    }, within)
    .toEqual({ permit: { kind: 'refused', reason: 'streamsUnknown' }, lost: [], isKept: true });
  await expect
    .poll(async () => (await planned(['ORDERS', unloadedAccountsMarker])).permit, within)
    .toEqual({ kind: 'allowed' });
}, 180_000);
