import { expect, it } from 'vitest';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { AccountQueryRequest } from '#contract/contract.ts';
import type { KeyEntry } from '#domain/buckets/buckets.ts';
import type { FetchResult } from '#domain/account/consume.ts';
import { WatchedKeys } from '#commands/buckets/watched-keys.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { serveCluster, startByFlags } from '#testing/monitored-cluster.ts';
import { valueOf } from '#testing/nats-home.ts';

const stream = '\n$G\nKV_b';

it('keeps large contents within their limits, and off the monitoring connection', { timeout: 120_000 }, async () => {
  const { server, monitors } = await startByFlags((await ensureNatsServer({ line: newestLine })).path, 1);
  const { holder, output } = await serveCluster({ server });
  const actions = holder.session!.modules!.get(ActionsModule);
  const { link } = actions.commandDeps().transport;
  const manager = await link!.native!.jetstreamManager();
  const bucket = await manager.jetstream().views.kv('b', { history: 10 });
  for (let n = 0; n < 10; n += 1) await bucket.put('large', new Uint8Array(1e6));
  await expect.poll(() => holder.view?.model.streams.size, { timeout: 30_000 }).toBe(1);
  const commands = (await actions.commands())!;
  const closing = new AbortController();
  const page = { closed: closing.signal, service: { person: 'ann', openDownload: () => expect.unreachable() } };
  const ask = (name: string, args: unknown) =>
    commands.accountQuery({ name, args } as AccountQueryRequest, new AbortController().signal, page);

  for (const max_bytes of [0, 1000]) {
    const { name } = await manager.consumers.add('KV_b', {
      durable_name: `c${max_bytes}`,
      ack_policy: 'explicit' as never,
      max_bytes,
    });
    const result = valueOf(
      await ask('fetchNext', { consumer: `${stream}\n${name}`, batch: 100, wait: 5000, group: null }),
    );
    expect([(result as FetchResult).deliveries.length, (result as FetchResult).end]).toEqual([4, 'limitReached']);
    expect(await manager.consumers.info('KV_b', name)).toMatchObject({ num_ack_pending: 4, num_redelivered: 0 });
    await manager.consumers.delete('KV_b', name);
  }
  // Reading how far behind they are would take a part of the budget.
  await expect.poll(() => holder.view?.model.consumers.size).toBe(0);
  const history = valueOf(await ask('keyHistory', { stream, key: 'large' })) as KeyEntry[];
  expect(history.map(({ value, isOmitted }) => isOmitted ?? value.length)).toEqual([
    ...Array<number>(4).fill(1e6),
    ...Array<boolean>(6).fill(true),
  ]);
  const main = await fetch(`http://${monitors[0]}/connz?cid=${link!.server.clientId}`);
  expect(((await main.json()) as { connections: { out_bytes: number }[] }).connections[0]!.out_bytes).toBeLessThan(1e6);

  const args = {
    stream,
    subject: '$KV.b.a',
    body: 'x'.repeat(1e6),
    headers: [],
    id: null,
    count: 9,
    every: 60_000,
  };
  let from = 0;
  // The same series again would be a second press of its button.
  const start = () => ask('startJob', { kind: 'publishMany', args: { ...args, from: ++from } });
  const jobs = [];
  for (let n = 0; n < 10; n += 1) jobs.push(valueOf(await start()));
  expect(await start()).toMatchObject({ error: { kind: 'overBudget', of: 'account' } });
  expect(output()).toContain("Refused a request beyond the account's budget");
  await ask('stopJob', jobs[0]);
  await expect.poll(start, { timeout: 30_000 }).toMatchObject({ ok: true });
  closing.abort();
});

it('cuts a list of keys that fills its budget, and refuses one that finds the budget taken', async () => {
  const { server } = await startByFlags((await ensureNatsServer({ line: newestLine })).path, 1);
  const { holder } = await serveCluster({ server });
  const { transport } = holder.session!.modules!.get(ActionsModule).commandDeps();
  const bucket = await transport.link!.native!.jetstream().views.kv('b');
  await Promise.all(Array.from({ length: 50 }, (_, n) => bucket.put(`key${n}`, 'x')));
  const listWith = async (limitBytes: number) => {
    let grants = 21;
    const grow = () => (grants-- > 0 ? null : ({ kind: 'overBudget', of: 'account', limitBytes } as const));
    const lease = { grow, turn: () => Promise.resolve(), release: () => undefined };
    const readName = () => Promise.resolve({ ok: true, value: 'b' } as const);
    const list = new WatchedKeys(
      { transport, place: { api: '$JS.API', bucket: 'b', stream: 'KV_b' }, readName },
      '>',
      lease,
    );
    const left = new AbortController();
    const followed = list.follow(() => undefined, left.signal);
    await list.filled;
    const { changed, cut } = list.report(0).report;
    left.abort();
    await followed;
    return { rows: changed.length, cut, failure: (await list.ended)?.kind };
  };
  // 16 MiB are always kept for reading a value.
  expect(await listWith(16.3 * 2 ** 20)).toEqual({ rows: 20, cut: true, failure: undefined });
  expect(await listWith(80 * 2 ** 20)).toMatchObject({ cut: false, failure: 'overBudget' });
});
