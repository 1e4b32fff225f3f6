import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { Fleet } from '#testing/fleet.ts';

const devices = 10_400;
const name = Fleet.streamOf(0);
const stream = streamKey(domainName(''), accountId('APP'), streamName(name));

type User = 'admin' | 'observer' | 'app';

async function connected(cluster: Cluster, who: User) {
  const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
  onTestFinished(() => page.close());
  const { user, password, inboxPrefix = null } = cluster.logins[who];
  const credentials = { kind: 'password', user, password } as const;
  const request = {
    urls: [cluster.server('n1').wsUrl],
    credentials,
    inboxPrefix,
    accountPrefix: '{account}.$JS.API',
  };
  expect(await page.call('connect', request)).toMatchObject({ ok: true });
  return page;
}

describeLines('2.10')('an account with a consumer for each device, on %s', (line) => {
  let cluster: Cluster;
  let fleet: Fleet;

  beforeAll(async () => {
    // Older servers take a request for n1 to be for n10 too.
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n10', 'n2'] });
    await cluster.waitUntilHealthy();
    fleet = new Fleet(await connectAs(cluster, 'app'));
    await fleet.addStreams();
    await fleet.growTo(devices, (device) => ({ num_replicas: device === 0 ? 3 : 1 }));
  }, 180_000);
  afterAll(async () => {
    await fleet.connection.close();
    await cluster.dispose();
  });

  async function signedIn(who: User) {
    const page = await connected(cluster, who);
    const behind = page.watch('consumersBehind');
    await behind.until(([one]) => one?.total === devices, 'all consumers', 60_000);
    return page;
  }

  it.each(['admin', 'observer', 'app'] as const)(
    '%s reads them all, and follows the one on screen',
    async (who) => {
      const page = await signedIn(who);
      const shown = page.watch('consumers', { stream, consumer: 'device-40' });
      const [before] = await shown.until((rows) => rows.length === 1, 'the consumer');
      await fleet.connection.request(`${name}.device-40`, 'hello');
      // The observer has to wait for the whole account.
      const within = who === 'observer' ? 45_000 : 8000;
      const rows = await shown.until(([one]) => one?.pending === Number(before!.pending) + 1, 'the message', within);
      expect(rows).toMatchObject([{ mark: 'ok', replicas: [{ role: 'single' }] }]);
    },
    120_000,
  );

  it.each(['admin', 'app'] as const)(
    "%s has a consumer's leader step down, and that is verified",
    async (who) => {
      const page = await signedIn(who);
      const command = {
        kind: 'consumerStepDown',
        consumer: consumerKey(stream, consumerName('device-0')),
        preferred: null,
      } as const;
      const plan = await page.call('planCommand', command);
      if (!plan.ok) expect.unreachable(plan.error.code);
      expect(await page.call('runCommand', plan.value)).toMatchObject({ ok: true, value: { kind: 'verified' } });
    },
    120_000,
  );
});

describeLines()('%s servers that drop a client over the size of its consumers', (line) => {
  it('are asked without them after a few attempts', { timeout: 180_000 }, async () => {
    const { path: binary } = await ensureNatsServer({ line });
    const cluster = await startCluster({
      binary,
      topology: 'single',
      names: ['n1'],
      extraConfig: 'max_payload: 64KB\nmax_pending: 128KB',
    });
    onTestFinished(() => cluster.dispose());
    const fleet = new Fleet(await connectAs(cluster, 'app'));
    await fleet.addStreams(0, Fleet.streams, () => 1);
    await fleet.growTo(6000);
    await fleet.connection.close();
    const rows = (await connected(cluster, 'admin')).watch('cluster');
    const [row] = await rows.until(
      ([one]) => one?.link === 'live' && one.summary.omittedConsumers === 6000,
      'the fallback',
      120_000,
    );
    expect(row?.summary).toMatchObject({ streams: Fleet.streams, mark: 'unknown' });
  });
});

describeLines()('an account with many streams, on %s', (line) => {
  it('is not read for the page of an idle stream, which still shows a new message', { timeout: 180_000 }, async () => {
    const cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    onTestFinished(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const fleet = new Fleet(await connectAs(cluster, 'app'));
    const system = await connectAs(cluster, 'admin');
    onTestFinished(() => system.close().then(() => fleet.connection.close()));
    await fleet.addStreams(0, 1000, (index) => (index === 1 ? 3 : 1));
    const asked: string[] = [];
    system.subscribe('$SYS.REQ.ACCOUNT.APP.JSZ', { callback: () => asked.push('account') });
    system.subscribe(`APP.$JS.API.STREAM.INFO.${name}`, { callback: () => asked.push('stream') });
    const rows = (await connected(cluster, 'admin')).watch('streams', { stream });
    await expect.poll(() => asked.slice(-4).join(), { timeout: 40_000 }).toBe('stream,stream,stream,stream');
    asked.length = 0;
    await fleet.connection.request(`${name}.a`, 'hello');
    await expect.poll(() => asked, { timeout: 5000 }).toContain('account');
    await rows.until(([one]) => one!.replicas.every(({ state }) => state?.lastSeq === 1), 'the message');
  });
});
