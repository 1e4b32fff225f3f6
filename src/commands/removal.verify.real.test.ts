import '#testing/engine/websocket.ts';
import type { NatsConnection } from 'nats.ws';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { operate } from '#testing/engine/operate.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { removalCases, type CaseConsumer, type RemovalCase } from '#testing/removal-cases.ts';
import { createCommands } from './create-commands.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
/** The cases call every stream `S`. */
const textFor = (name: string, settings: object) => JSON.stringify(settings).replaceAll('"S.', `"${name}.`);
const streamOf = (name: string, { stream, earlier }: Pick<RemovalCase, 'stream' | 'earlier'>, more: object = {}) =>
  textFor(name, { name, subjects: ['S.>'], num_replicas: 3, ...stream, ...earlier, ...more });
const consumerOf = (name: string, durable: string, settings?: object, changed?: object) =>
  textFor(name, { durable_name: durable, ack_policy: 'explicit', ack_wait: 3600e9, ...settings, ...changed });

function commandOf(name: string, given: RemovalCase): Command {
  const { change, consumers: [first] = [] } = given;
  const stream = keyOf(name);
  const consumer = consumerKey(stream, consumerName('C0'));
  if (change === 'consumerDelete') return { kind: change, consumer };
  if (change === 'mirror') {
    const config = JSON.stringify({ name: `MIRROR_${name}`, mirror: { name } });
    return { kind: 'streamCreate', account: accountId('APP'), domain: domainName(''), config };
  }
  if ('stream' in change) return { kind: 'streamUpdate', stream, config: streamOf(name, given, change.stream) };
  if ('create' in change) return { kind: 'consumerCreate', stream, config: consumerOf(name, 'NEW', change.create) };
  if ('resetTo' in change) return { kind: 'consumerReset', consumer, sequence: change.resetTo };
  if ('purgeUpTo' in change)
    return { kind: 'streamPurge', stream, filter: null, upToSequence: change.purgeUpTo, keep: null };
  return { kind: 'consumerUpdate', consumer, config: consumerOf(name, 'C0', first?.config, change.consumer) };
}

/** Conclave refuses this on 2.10, whose followers would discard messages afterwards. */
function changesInterestFilter({ stream, change }: RemovalCase): boolean {
  const settings = typeof change === 'object' && 'consumer' in change ? change.consumer : {};
  return stream?.['retention'] === 'interest' && 'filter_subjects' in settings;
}

describeLines(
  '2.14',
  '2.12',
  '2.11',
  '2.10',
)('what changes remove on three %s servers', (line) => {
  let cluster: Cluster;
  let client: NatsConnection;
  let page: TestPage;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { api, ask, permitted } = operated;
  const cases = removalCases
    .filter(({ since = 0, until = 99 }) => isAtLeast(line, 2, since) && !isAtLeast(line, 2, until))
    .filter((given) => isAtLeast(line, 2, 11) || !changesInterestFilter(given))
    .map((given, index) => ({ ...given, id: `S${index}` }));
  const before = new Map<string, number>();
  const countOf = (name: string) =>
    waitFor(async () => ((await ask(`$JS.API.STREAM.INFO.${name}`)) as { state?: { messages: number } }).state, {
      what: `the state of ${name}`,
    }).then(({ messages }) => messages);

  async function consume(name: string, durable: string, { fetched = 0, left = [], isExhausted }: CaseConsumer) {
    const consumer = await client.jetstream().consumers.get(name, durable);
    for (let count = 0; count < fetched; count += 1) {
      const message = (await consumer.next())!;
      if (!left.includes(message.seq)) await message.ackAck();
      else if (isExhausted) await client.request(Reflect.get(message, 'reply') as string, '-NAK');
    }
    if (isExhausted) await waitFor(async () => (await consumer.info()).num_ack_pending === 0, { what: 'max_deliver' });
  }

  async function prepare({ id, stream = {}, consumers = [], deleted = [], earlier }: (typeof cases)[number]) {
    await api(`STREAM.CREATE.${id}`, JSON.parse(streamOf(id, { stream })));
    for (const [index, { config }] of consumers.entries()) {
      const settings: unknown = JSON.parse(consumerOf(id, `C${index}`, config));
      await api(`CONSUMER.CREATE.${id}.C${index}`, { stream_name: id, config: settings });
    }
    const isEverywhere = async () =>
      (await operated.copies(id)).filter((copy) => copy.consumers === consumers.length).length ===
      (stream['num_replicas'] ?? 3);
    await waitFor(isEverywhere, { what: `the consumers of ${id}` });
    for (let sent = 0; sent < 30; sent += 1) await ask(`${id}.${'abc'.charAt(sent % 3)}`, { sent });
    for (const seq of deleted) await api(`STREAM.MSG.DELETE.${id}`, { seq });
    for (const [index, consumer] of consumers.entries()) await consume(id, `C${index}`, consumer);
    if (earlier) await api(`STREAM.UPDATE.${id}`, JSON.parse(streamOf(id, { stream, earlier })));
  }

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    client = await connectAs(cluster, 'app');
    for (const given of cases) await prepare(given);
    await client.close();
    ({ page } = await operated.connected((rows) => rows.filter(({ config }) => config).length === cases.length));
  }, 180_000);
  afterAll(() => {
    operated.closePages();
    return cluster.dispose();
  });

  it.each(cases)('$name', { timeout: 90_000 }, async (given) => {
    const { id, removes } = given;
    const stored = await countOf(id);
    before.set(id, stored);
    const plan = await permitted(page, commandOf(id, given));
    expect(plan.removes ? [plan.removes.atLeast, plan.removes.atMost] : null).toEqual(removes);
    expect(await page.call('runCommand', plan)).toMatchObject({ value: { kind: 'verified' } });
    await waitFor(async () => stored - (await countOf(id)) >= (removes?.[0] ?? 0), { what: 'the removal' });
  });

  it('none removes more than its plan said, even at the check that servers make when they start', async () => {
    const gone = async () => {
      const counts = await Promise.all(cases.map(({ id }) => countOf(id)));
      return cases.map(({ id, name, removes, atLast }, at) => ({
        name,
        removes,
        atLast,
        gone: before.get(id)! - counts[at]!,
      }));
    };
    for (const { name } of cluster.servers) await cluster.stop(name);
    await Promise.all(cluster.servers.map(({ name }) => cluster.start(name)));
    await cluster.waitUntilHealthy();
    const isChecked = async () => (await gone()).every((one) => one.gone >= (one.atLast ?? 0));
    await waitFor(isChecked, { what: 'the removals that come later', timeoutMs: 240_000 });
    expect((await gone()).filter((one) => one.gone > (one.removes?.[1] ?? 0))).toEqual([]);
  }, 300_000);
});

describeLines('2.12')('deleting a message that awaits its ack on a %s server', (line) => {
  let cluster: Cluster;
  const { api, ask, connected, closePages, publish, refusalOf, run } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
  }, 120_000);
  afterAll(() => {
    closePages();
    return cluster.dispose();
  });

  it('takes no other message from a consumer with the ack policy “all”', async () => {
    await api('STREAM.CREATE.S', { name: 'S', subjects: ['S.>'], retention: 'interest' });
    await api('CONSUMER.CREATE.S.C', { stream_name: 'S', config: { durable_name: 'C', ack_policy: 'all' } });
    await publish('S', 50);
    const client = await connectAs(cluster, 'app');
    onTestFinished(() => client.close());
    const consumer = await client.jetstream().consumers.get('S', 'C');
    for (let count = 0; count < 50; count += 1) await consumer.next();
    const { page } = await connected((rows) => rows.some(({ config }) => config !== null));

    const deletion = { kind: 'messageDelete', stream: keyOf('S'), sequence: 40, erase: false } as const;
    const isAllowed = (await refusalOf(page, deletion)) === 'allowed';
    if (isAllowed) await run(page, deletion);
    const left = isAllowed ? 49 : 50;
    await expect.poll(() => consumer.info()).toMatchObject({ num_ack_pending: left });
    expect(await ask('$JS.API.STREAM.INFO.S')).toMatchObject({ state: { messages: left } });
  }, 60_000);
});
