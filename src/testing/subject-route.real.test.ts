import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { connectAs } from '#scripts/demo/client.ts';
import { pollMappings } from '#collect/polls/mappings-poll.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { routeOfSubject, takesAnyOf } from '#domain/config/stream/subject-route.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';
import { prepareBareServers } from './bare-server.ts';
import { serveCluster } from './monitored-cluster.ts';

const mappings = {
  'part.*.*': 'shard.{{partition(3,2,1)}}.$1.{{wildcard(2)}}',
  'whole.>': 'shard.{{partition(3)}}.>',
  'old.>': 'orders.>',
  'left.*.*': 'orders.{{splitFromLeft(1,2)}}.{{sliceFromLeft(2,3)}}',
  'right.*.*': 'orders.{{splitFromRight(1,3)}}.{{sliceFromRight(2,3)}}',
  'split.*': 'orders.{{split(1,-)}}',
};
const streams = {
  EU: {
    subjects: ['orders.eu.>'],
    subject_transform: { src: 'orders.eu.*', dest: 'short.{{left(1,3)}}.{{right(1,3)}}' },
  },
  US: { subjects: ['orders.us.*', 'orders.us.*.eu', 'orders'] },
  OTHER: { subjects: ['orders.订单.>', 'Orders.*', 'orders.new.*.*', 'orders.eu-new'] },
  STAR: { subjects: ['star.*x.>', 'star'] },
  SHADOWED: { subjects: ['old.>'] },
  SHORT: { subjects: ['part.*', 'split.*.>', 'right.*.*.*'] },
  S0: { subjects: ['shard.0.>'] },
  S1: { subjects: ['shard.1.>'], subject_transform: { dest: 'all.>' } },
  plain: {},
};
const filters = { EU: ['short.>', 'orders.*.us.>'], US: ['*.*.*'], S1: ['all.shard.1.eu.>'] };

const first = fc.constantFrom(
  'orders',
  'orders',
  'Orders',
  'part',
  'whole',
  'old',
  'left',
  'right',
  'split',
  'star',
  'plain',
);
const rest = fc.array(fc.constantFrom('eu', 'us', 'new', 'eu-new', 'usnew', '*x', '订单'), { maxLength: 3 });
const generated = (await fc.sample(fc.tuple(first, rest), { numRuns: 2000, seed: 1 })).map((tokens) =>
  tokens.flat().join('.'),
);
// This one mapping would cut a character in two.
const subjects = [...new Set(generated)].filter((subject) => !subject.startsWith('left.订单')).slice(0, 200);

it('names the stream, the stored subject and the consumers that a real server gives 200 subjects', async () => {
  const [server] = await prepareBareServers('2.15', 1, onTestFinished);
  await server.start(
    server.config(`accounts {
      "$SYS" { users: [{ user: admin, password: p }] }
      APP { jetstream: enabled, users: [{ user: app, password: p }], mappings: ${JSON.stringify(mappings)} }
    }`),
  );
  const port = server.place.ports.client;
  const place = {
    hasWebSocket: false,
    servers: [{ clientPort: port }],
    logins: { app: { user: 'app', password: 'p' } },
  };
  const app = await connectAs(place as never, 'app');
  onTestFinished(() => app.close());
  const manager = await app.jetstreamManager();
  for (const [name, config] of Object.entries(streams)) await manager.streams.add({ name, ...config });
  for (const [stream, own] of Object.entries(filters))
    for (const [index, filter] of own.entries())
      await manager.consumers.add(stream, { durable_name: `c${index}`, filter_subject: filter });

  const { holder } = await serveCluster({ server: `127.0.0.1:${port}`, user: 'admin' }, { NATS_PASSWORD: 'p' });
  await expect
    .poll(() => [...(holder.view?.model.consumers.values() ?? [])].filter(({ config }) => config))
    .toHaveLength(4);
  const { model } = holder.view!;
  const known = await pollMappings(holder.session!.modules!.get(UsageModule).polls, null);

  const stored: string[] = [];
  for (const subject of subjects) {
    const named = routeOfSubject(subject, [...model.streams.values()], known).stores.map(({ stream, storedAs }) => ({
      stream: stream.name,
      storedAs,
      consumers: consumersOf(model, stream.key)
        .filter(({ config }) => takesAnyOf(config!, storedAs))
        .map(({ name }) => name),
    }));
    const ack = await app
      .jetstream()
      .publish(subject)
      .catch((error: unknown) => {
        expect(error).toMatchObject({ code: '503' });
        return null;
      });
    const actual = ack && {
      stream: ack.stream,
      storedAs: [(await manager.streams.getMessage(ack.stream, { seq: ack.seq })).subject],
      consumers: (await manager.consumers.list(ack.stream).next())
        .filter((one) => one.num_pending > 0)
        .map(({ name }) => name),
    };
    expect(named, subject).toEqual(actual ? [actual] : []);
    if (ack) await manager.streams.purge(ack.stream);
    if (ack) stored.push(ack.stream);
  }
  expect(subjects).toHaveLength(200);
  expect(stored.length).toBeGreaterThan(50);
  expect(new Set(stored)).toEqual(new Set(Object.keys(streams).filter((name) => name !== 'SHADOWED')));
});
