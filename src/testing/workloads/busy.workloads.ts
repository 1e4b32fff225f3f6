import '#testing/engine/websocket.ts';
import type { Msg } from 'nats.ws';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import { watchFindings } from '#testing/findings/prove.ts';
import { second, workClient, type WorkClient } from '#testing/findings/work-client.ts';

const shapes = ['limits', 'workqueue', 'interest'].flatMap((retention) =>
  [false, true].map((isFiltered) => ({ name: `${retention}${isFiltered ? 'Filtered' : ''}`, retention, isFiltered })),
);

/** 200 messages a second, read in batches with some NAKs, and far from the limits. */
async function startWork(app: WorkClient, { name, retention, isFiltered }: (typeof shapes)[number]) {
  const { connection } = app;
  await app.stream(name, { subjects: [`${name}.*`], retention, max_msgs: 12_000, max_msgs_per_subject: 11_000 });
  await app.consumer(name, { ack_wait: 3 * second, ...(isFiltered && { filter_subject: `${name}.a` }) });
  let deliveries = 0;
  const handle = (message: Msg) => void message.respond((deliveries += 1) % 500 === 0 ? '-NAK' : '');
  connection.subscribe(`inbox.${name}`, { callback: (_, message) => handle(message) });
  const pull = JSON.stringify({ batch: 400, no_wait: true });
  app.every(700, () =>
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.worker`, pull, { reply: `inbox.${name}` }),
  );
  app.every(20, () => {
    for (let sent = 0; sent < 4; sent += 1) connection.publish(`${name}.a`, 'x');
  });
}

const patiently = { timeout: 60_000, interval: 1000 };

async function workThrough(app: WorkClient, stream: string, messages: number) {
  const floor = async () =>
    ((await app.api(`CONSUMER.INFO.${stream}.worker`))['ack_floor'] as { stream_seq: number }).stream_seq;
  const from = await vi.waitFor(floor, patiently);
  await expect.poll(floor, patiently).toBeGreaterThan(from + messages);
}

/** The same server may win again. */
async function elect(app: WorkClient, kind: 'STREAM' | 'CONSUMER', name: string) {
  const leader = async () => ((await app.api(`${kind}.INFO.${name}`))['cluster'] as { leader?: string }).leader;
  const before = await vi.waitUntil(leader, patiently);
  await vi.waitFor(async () => {
    const now = await leader();
    if (now === before) await app.api(`${kind}.LEADER.STEPDOWN.${name}`);
    expect([before, undefined]).not.toContain(now);
  }, patiently);
}

/** A stream and its consumers are never read at the same instant, and a new leader's figures differ from the old one's. */
test('busy consumers lose nothing in elections, a freeze and a lost disk', { timeout: 400_000 }, async () => {
  const names = ['n1', 'n2', 'n3'];
  const cluster = await startCluster({
    binary: (await ensureNatsServer({ line: newestLine })).path,
    topology: 'one',
    names,
  });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const app = await workClient(cluster, 3);
  onTestFinished(() => app.close());
  for (const shape of shapes) await startWork(app, shape);
  const watches = [];
  for (const login of [cluster.logins.admin, cluster.logins.app]) {
    const { page } = await watchFindings(cluster, { credentials: { kind: 'password', ...login } });
    onTestFinished(() => page.close());
    const streams = await page.watch('streams').until((rows) => rows.length === shapes.length, 'the streams', 60_000);
    for (const { key: stream } of streams) {
      // As on the stream's page, which has its consumers polled every 2 s.
      page.watch('consumers', { stream });
      for (const filter of [{ stream }, { stream, consumer: 'worker' }])
        watches.push({ user: login.user, watch: page.watch('balances', filter) });
    }
  }

  const victim = names.find((name) => name !== app.connection.info?.server_name)!;
  const work = () => Promise.all(shapes.map(({ name }) => workThrough(app, name, 1500)));
  const elections = [
    () => Promise.all(shapes.map(({ name }) => elect(app, 'STREAM', name))),
    () => Promise.all(shapes.map(({ name }) => elect(app, 'CONSUMER', `${name}.worker`))),
  ];
  const outages = [
    () => cluster.freeze(victim),
    () => cluster.thaw(victim),
    () => cluster.kill(victim).then(() => cluster.wipe(victim)),
    () => cluster.start(victim),
  ];
  await work();
  for (const fault of [...elections, ...outages, ...elections]) {
    await fault();
    await work();
  }

  for (const { user, watch } of watches) {
    const all = watch.patches.flatMap(({ rows }) => rows.map(({ row }) => row as MessageBalance));
    const what = `${user}: ${all[0]?.key.replaceAll('\n', ' ')}`;
    const highest = (read: (one: MessageBalance) => number | undefined) =>
      Math.max(...all.map((one) => read(one) ?? 0));
    expect
      .soft(
        highest((one) => one.acknowledged.most),
        what,
      )
      .toBeGreaterThan(2000);
    const found = {
      removedUnread: highest((one) => one.removedUnread.least),
      failed: highest((one) => one.failed.least),
      ahead: highest((one) => (one.kind === 'consumer' ? one.ahead : 0)),
      discarded: highest((one) => (one.kind === 'stream' ? one.discarded?.least : 0)),
    };
    expect.soft(found, what).toEqual({ removedUnread: 0, failed: 0, ahead: 0, discarded: 0 });
  }
});
