import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json } from '#domain/config/schema/write.ts';
import { emptyBuckets, keyValueStream } from '#domain/config/stream/buckets.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { operate } from '#testing/engine/operate.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { createCommands } from './create-commands.ts';

const account = accountId('APP');
const domain = domainName('');
const base = streamKey(domain, account, streamName('BASE'));
const verified = { kind: 'verified', result: { kind: 'configured' } };

interface Info {
  readonly error?: { readonly err_code: number };
  readonly config: Readonly<Record<string, unknown>>;
}

interface Statsz {
  readonly server: { readonly name: string };
  readonly statsz: { readonly jetstream?: { readonly stats: { readonly ha_assets: number } } };
}

describeLines('2.14', '2.10')('server limits for streams and consumers on nats-server %s', (line) => {
  let cluster: Cluster;
  let page: TestPage;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { ask, api, publish, refusalOf, run } = operated;
  const askApi = async (what: string, body?: Json) => (await ask(`$JS.API.${what}`, body)) as Info;
  const streamCreate = (config: Json): Command => ({
    kind: 'streamCreate',
    account,
    domain,
    config: jsonText(config),
  });
  const consumerCreate = (name: string, more: object = {}): Command => ({
    kind: 'consumerCreate',
    stream: base,
    config: JSON.stringify({ durable_name: name, name, ack_policy: 'explicit', ...more }),
  });

  beforeAll(async () => {
    cluster = await startCluster({
      binary: (await ensureNatsServer({ line })).path,
      names: ['n1', 'n2', 'n3'],
      // No payload limit; the page must connect and work as with any other value.
      extraConfig: 'max_payload: -1',
      jetstream: 'limits { max_ha_assets: 1, duplicate_window: "1m", max_ack_pending: 500, max_request_batch: 100 }',
    });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.BASE', { name: 'BASE', subjects: ['BASE.>'] });
    ({ page } = await operated.connected((rows) => rows.some(({ name }) => name === 'BASE')));
  }, 90_000);
  afterAll(async () => {
    operated.closePages();
    await cluster.dispose();
  });

  /** Before 2.15 the meta leader counts from the statistics that servers broadcast, which can lag behind a poll. */
  async function waitUntilMetaLeaderKnowsOfLimit(): Promise<void> {
    const leader = cluster.server(await cluster.waitForMetaLeader());
    const connection = await connectAs(cluster, 'admin', [leader]);
    const atLimit = new Set<string>();
    connection.subscribe('$SYS.SERVER.*.STATSZ', {
      callback: (_error, message) => {
        const { server, statsz } = message.json<Statsz>();
        if ((statsz.jetstream?.stats.ha_assets ?? 0) > 1) atLimit.add(server.name);
      },
    });
    try {
      await waitFor(() => atLimit.size === cluster.servers.length, { what: 'statistics of servers at their limit' });
    } finally {
      await connection.close();
    }
  }

  it('omitted fields default to the limit, and the result matches the request', async () => {
    expect(await run(page, streamCreate({ name: 'PLAIN', subjects: ['PLAIN.>'] }))).toMatchObject(verified);
    expect((await askApi('STREAM.INFO.PLAIN')).config).toMatchObject({ duplicate_window: 60_000_000_000 });
    const bucket = keyValueStream({ ...emptyBuckets.keyValue, name: 'keys' });
    expect(await run(page, streamCreate(streamRequest(bucket)))).toMatchObject(verified);
    expect(await run(page, consumerCreate('PULL'))).toMatchObject(verified);
    const { config } = await askApi('CONSUMER.INFO.BASE.PULL');
    expect(config).toMatchObject({ max_ack_pending: 500, max_batch: 100 });
  }, 60_000);

  // 2.10 does not report these limits.
  it.skipIf(!isAtLeast(line, 2, 11))(
    'values above the limits are refused before sending',
    async () => {
      const above = { name: 'ABOVE', subjects: ['ABOVE'], duplicate_window: 61_000_000_000 };
      expect(await refusalOf(page, streamCreate(above))).toBe('configInvalid');
      expect(await askApi('STREAM.CREATE.ABOVE', above)).toMatchObject({ error: { err_code: 10052 } });
      for (const [more, code] of [
        [{ max_ack_pending: 501 }, 10121],
        [{ max_batch: 101 }, 10125],
      ] as const) {
        expect(await refusalOf(page, consumerCreate('ABOVE', more))).toBe('configInvalid');
        const config = { durable_name: 'ABOVE', name: 'ABOVE', ack_policy: 'explicit', ...more };
        const answer = await askApi('CONSUMER.CREATE.BASE.ABOVE', { stream_name: 'BASE', config });
        expect(answer).toMatchObject({ error: { err_code: code } });
      }
    },
    60_000,
  );

  it.skipIf(!isAtLeast(line, 2, 11))(
    'at the HA asset limit, an R1 stream can be placed and moved from 2.15 on, but an R3 stream cannot',
    async () => {
      await api('STREAM.CREATE.THREE', { name: 'THREE', subjects: ['THREE.>'], num_replicas: 3 });
      const atLimit = (servers: readonly { totals: { haAssets: number } | null }[]) =>
        servers.every(({ totals }) => totals !== null && totals.haAssets > 1);
      await page.watch('servers').until(atLimit, 'a Raft group on each server');
      if (!isAtLeast(line, 2, 15)) await waitUntilMetaLeaderKnowsOfLimit();
      const wide = { name: 'WIDE', subjects: ['WIDE.>'], num_replicas: 3 };
      expect(await refusalOf(page, streamCreate(wide))).toBe('configInvalid');
      expect(await askApi('STREAM.CREATE.WIDE', wide)).toMatchObject({ error: { err_code: 10005 } });

      const one = { name: 'ONE', subjects: ['ONE.>'] };
      const [holder] = await operated.copies('BASE');
      const move: Command = { kind: 'streamMove', stream: base, from: holder!.server };
      if (!isAtLeast(line, 2, 15)) {
        expect(await refusalOf(page, streamCreate(one))).toBe('configInvalid');
        expect(await askApi('STREAM.CREATE.ONE', one)).toMatchObject({ error: { err_code: 10005 } });
        expect(await refusalOf(page, move)).toBe('noRoomElsewhere');
        return;
      }
      expect(await run(page, streamCreate(one))).toMatchObject(verified);
      expect(await run(page, move)).toMatchObject({ kind: 'verified', result: { kind: 'copies' } });
    },
    90_000,
  );

  it.skipIf(!isAtLeast(line, 2, 14))(
    'a consumer with a start time can be reset to that point or later, but not earlier',
    async () => {
      await publish('BASE', 3);
      const { time } = ((await askApi('STREAM.MSG.GET.BASE', { seq: 2 })) as unknown as { message: { time: string } })
        .message;
      const start = { deliver_policy: 'by_start_time', opt_start_time: time };
      expect(await run(page, consumerCreate('LATE', start))).toMatchObject(verified);
      const consumer = consumerKey(base, consumerName('LATE'));
      const reset = (sequence: number): Command => ({ kind: 'consumerReset', consumer, sequence });
      expect(await refusalOf(page, reset(1))).toBe('resetNotAllowed');
      // The request is silently dropped until the new consumer's subscription reaches the connected server.
      const refused = await waitFor(() => askApi('CONSUMER.RESET.BASE.LATE', { seq: 1 }), { what: 'a refusal' });
      expect(refused).toMatchObject({ error: { err_code: 10204 } });
      expect(await run(page, reset(3))).toMatchObject({ kind: 'verified', result: { kind: 'reset', next: 3 } });
    },
    60_000,
  );
});
