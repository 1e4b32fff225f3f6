import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { streamUpdateOf } from '#domain/actions/commands/stream-update-of.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { withRealSettings } from '#domain/config/stream/temporary.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { leaderOf, operate } from '#testing/engine/operate.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { createCommands } from '#commands/create-commands.ts';

let cluster: Cluster;
const operated = operate(
  '2.15',
  () => cluster,
  () => Promise.resolve(createCommands),
);
const { api, ask, publish, copies, connected, permitted, run } = operated;

beforeAll(async () => {
  const { path } = await ensureNatsServer({ line: '2.15' });
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3', 'n4'] });
  await cluster.waitUntilHealthy();
}, 120_000);
afterAll(() => cluster.dispose());
afterEach(() => operated.closePages());

/** Makes an R2 stream whose consumer has 200 unread messages, and a page that runs `before` ahead of each request. */
async function withBacklog(name: string, retention: string, before?: () => Promise<void>) {
  const config = { name, subjects: [`${name}.>`], retention, num_replicas: 2 };
  await api(`STREAM.CREATE.${name}`, config);
  const consumer = { durable_name: 'READER', ack_policy: 'explicit' };
  await api(`CONSUMER.DURABLE.CREATE.${name}.READER`, { stream_name: name, config: consumer });
  await waitFor(async () => (await copies(name)).filter(({ consumers }) => consumers === 1).length === 2, {
    what: 'the consumer on each replica',
  });
  await publish(name, 200);
  const { page, row } = await connected((rows) => rows.some((one) => one.name === name && one.config !== null), before);
  const from = (await copies(name)).find(({ server }) => server !== leaderOf(row(name)))!.server;
  return { page, row, move: { kind: 'streamMove', stream: row(name)!.key, from } as const };
}

const infoOf = async (name: string) => (await ask(`$JS.API.STREAM.INFO.${name}`)) as { config: { retention: string } };

function finding(page: TestPage, code: FindingCode, isOpen: boolean, ms: number) {
  const isIt = (one: { code: string; phase: string }) => one.code === code && one.phase === 'open';
  return page.watch('incidents').until((rows) => rows.some(({ findings }) => findings.some(isIt)) === isOpen, code, ms);
}

it('a move in which the servers empty the new replica is not verified, and raises the loss', async () => {
  // An application sets Interest retention after the last check, so the move is sent without temporary settings.
  const { page, row, move } = await withBacklog('HIT', 'limits', async () =>
    api('STREAM.UPDATE.HIT', { ...(await infoOf('HIT')).config, retention: 'interest' }),
  );
  expect(await run(page, move)).toEqual({ kind: 'notVerified', reason: 'dataMissing' });
  const empty = (await copies('HIT')).find(({ messages }) => messages === 0)!.server;
  await finding(page, 'lostInMove', true, 10_000);
  const losses = page.watch('losses');
  await losses.until((rows) => rows.length === 1, 'the loss');
  expect(losses.rows()).toMatchObject([{ messages: 200, servers: [empty] }]);
  await expect.poll(() => row('HIT')?.replicas.find(({ server }) => server === empty)?.store.kind).toBe('behind');
}, 120_000);

it('another Conclave says what is left of a move whose page was closed, and sets the stream back', async () => {
  let requests = 0;
  const { page, move } = await withBacklog('LEFT', 'interest', () => {
    if ((requests += 1) < 2) return Promise.resolve();
    page.close();
    return new Promise(() => undefined);
  });
  void page.call('runCommand', await permitted(page, move)).catch(() => undefined);
  await waitFor(() => requests === 2, { what: 'the second request' });
  expect((await infoOf('LEFT')).config.retention).toBe('limits');

  const { page: next } = await connected((rows) => rows.some(({ name }) => name === 'LEFT'));
  await finding(next, 'temporarySettings', true, 150_000);
  const setBack = streamUpdateOf(move.stream, readStreamConfig(await infoOf('LEFT')), withRealSettings);
  expect(await run(next, setBack)).toMatchObject({ kind: 'verified' });
  expect((await infoOf('LEFT')).config).toMatchObject({ retention: 'interest', discard: 'old' });
  expect((await copies('LEFT')).map(({ messages }) => messages)).toEqual([200, 200]);
  await finding(next, 'temporarySettings', false, 90_000);
}, 300_000);
