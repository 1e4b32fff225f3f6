import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { AccountStreams } from '#domain/account/account.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { operate } from '#testing/engine/operate.ts';
import { createCommands } from '#commands/create-commands.ts';

/** Enough for two pages. */
const amount = 300;

describeLines('2.14')('account queries on nats-server %s', (line) => {
  let cluster: Cluster;
  const { api, connected, closePages } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.ONE', { name: 'ONE', subjects: ['ONE.>'], max_age: 3_600_000_000_000 });
  });
  afterEach(() => closePages());
  afterAll(() => cluster.dispose());

  const stream = (account: string, name: string) => streamKey(domainName(''), accountId(account), streamName(name));

  it("a stream's configuration is read, and a missing stream fails with the server's error", async () => {
    const { page, row } = await connected((rows) => rows.length === 1);
    const reported = await page.call('accountQuery', { name: 'streamConfig', args: { stream: row('ONE')?.key } });
    expect(reported).toMatchObject({
      ok: true,
      value: { ok: true, value: { config: { name: 'ONE', maxAge: 3_600_000_000_000 }, unknown: [] } },
    });
    const missing = await page.call('accountQuery', { name: 'streamConfig', args: { stream: stream('APP', 'NONE') } });
    expect(missing).toMatchObject({ ok: true, value: { ok: false, error: { kind: 'refused', code: 10059 } } });
  });

  it('an inaccessible account API is distinguished from an error response', async () => {
    const { page } = await connected((rows) => rows.length === 1);
    const answer = await page.call('accountQuery', { name: 'streamConfig', args: { stream: stream('NOBODY', 'ONE') } });
    expect(answer).toEqual({ ok: true, value: { ok: false, error: { kind: 'noAccess' } } });
  });

  it("an account's streams and their configurations are read page by page, as are its limits", async () => {
    const names = Array.from({ length: amount }, (_, index) => `MANY${String(index)}`);
    for (let from = 0; from < names.length; from += 50)
      await Promise.all(
        names.slice(from, from + 50).map((name) => api(`STREAM.CREATE.${name}`, { name, storage: 'memory' })),
      );
    const { page } = await connected((rows) => rows.length > 0);
    const place = { account: accountId('APP'), domain: domainName('') };
    let last: unknown;
    const reported = async () => (last = await page.call('accountQuery', { name: 'accountStreams', args: place }));
    // A stream that missed the request is absent from the response.
    const complete = { ok: true, value: { ok: true, value: { complete: true } } };
    await expect.poll(reported, { timeout: 30_000 }).toMatchObject(complete);
    const found = (last as { value: { value: AccountStreams } }).value.value;
    expect(found.streams.map(({ name }) => name)).toEqual(expect.arrayContaining([...names, 'ONE']));
    expect(found.total).toBe(found.streams.length);
    expect(found.streams.find(({ name }) => name === 'MANY7')?.config).toMatchObject({ subjects: ['MANY7'] });
    const limits = await page.call('accountQuery', { name: 'accountLimits', args: place });
    expect(limits).toMatchObject({
      value: { ok: true, value: { kind: 'flat', limits: { maxStreams: 'unlimited', maxBytesRequired: false } } },
    });

    // When a server with R1 streams is down, the meta leader reports those streams.
    const leader = await cluster.waitForMetaLeader();
    await cluster.stop(cluster.servers.find(({ name }) => name !== leader)?.name ?? '');
    await expect.poll(reported, { timeout: 30_000 }).toMatchObject(complete);
    const still = (last as { value: { value: AccountStreams } }).value.value;
    expect(still.streams.map(({ name }) => name).sort()).toEqual(found.streams.map(({ name }) => name).sort());
  });
});
