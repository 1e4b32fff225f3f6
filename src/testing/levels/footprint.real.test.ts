import { expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { isVerify } from '#scripts/test/suite.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { EchoModule } from '#engine/modules/echo/module.ts';
import { serveCluster } from '#testing/monitored-cluster.ts';
import { clientOf } from '#testing/recipes/client.ts';
import { bareServers } from '#testing/recipes/servers.ts';
import { served, type Served } from './served.ts';

const accountsWith = (subscriptions: number, jetstream = 'enabled') => `accounts {
  "$SYS" { users: [ { user: admin, password: p } ], limits: { max_subscriptions: ${subscriptions} }
    imports: [ { service: { account: A, subject: "$JS.API.>" }, to: "A.$JS.API.>" } ] }
  A { jetstream: ${jetstream}, limits: { max_subscriptions: ${subscriptions} }
    exports: [ { service: "$JS.API.>", response_type: stream } ]
    users: [ { user: a, password: p }, { user: narrow, password: p, permissions: { subscribe: "_INBOX.*" } } ] }
}`;

/** A server whose account has streams with three consumers each. */
async function start(line: Line, { subscriptions = -1, streams = 30, jetstream = 'enabled' }) {
  const [server] = await bareServers(line, 1);
  await server.start(server.config(accountsWith(subscriptions, jetstream)));
  const client = await clientOf(server, { user: 'a', pass: 'p' });
  const api = async (what: string, body: object) =>
    expect(await client(`$JS.API.${what}`, body)).toHaveProperty('config');
  for (let n = 0; n < streams; n += 1) {
    await api(`STREAM.CREATE.S${n}`, { name: `S${n}`, storage: 'memory' });
    for (const name of ['A', 'B', 'C'])
      await api(`CONSUMER.DURABLE.CREATE.S${n}.${name}`, { stream_name: `S${n}`, config: { durable_name: name } });
  }
  const open = (user: string) =>
    served({ server: `127.0.0.1:${server.place.ports.client}` }, { NATS_USER: user, NATS_PASSWORD: 'p' });
  const keep = (verb: string, subject: string, limits = {}) =>
    api(`STREAM.${verb}.EVENTS`, { name: 'EVENTS', subjects: [subject], storage: 'memory', ...limits });
  const stored = async () => ((await client('$JS.API.STREAM.INFO.EVENTS')) as { state: { bytes: number } }).state.bytes;
  return { open, keep, stored, client };
}

const modulesOf = ({ holder }: Served) => holder.session!.modules!;
const findingsOf = (one: Served) =>
  modulesOf(one)
    .get(DiagnosisModule)
    .findings.map(({ code }) => code);
const echoesOf = (one: Served) => [...modulesOf(one).get(EchoModule).rows.values()];
const isPaused = (one: Served) => one.model().periods.isPaused === true;

async function raiseLimit(one: Served) {
  const { signal } = new AbortController();
  const call = { signal, sent: () => undefined, page: { closed: signal, service: null } };
  await modulesOf(one).get(EchoModule).operations.raiseEchoLimit!(true, call);
}
const limits = isVerify ? { tight: [1, 2, 10, 14], roomy: [15, 20, 26] } : { tight: [2], roomy: [15] };
const soon = { timeout: 20_000 };

describeLines('2.10', '2.12')('Conclave’s own footprint on %s', (line) => {
  it('sees everything within a limit on subscriptions, on one connection, and names the limit', async () => {
    const cases = [
      ...limits.tight.map((subscriptions) => ({ user: 'a', subscriptions, isLimited: true })),
      ...limits.roomy.map((subscriptions) => ({ user: 'a', subscriptions, isLimited: false })),
      { user: 'admin', subscriptions: 10, isLimited: true },
      { user: 'admin', subscriptions: 30, isLimited: false },
      { user: 'narrow', subscriptions: 50, isLimited: false },
    ];
    const look = async ({ user, subscriptions, isLimited }: (typeof cases)[number]) => {
      const one = await (await start(line, { subscriptions, streams: 8 })).open(user);
      await expect.poll(() => one.model().summary).toMatchObject({ mark: 'ok', streams: 8 });
      await expect.poll(() => one.model().consumers.size).toBe(24);
      await expect.poll(() => findingsOf(one).includes('subscriptionsLimited'), soon).toBe(isLimited);
      const { sources } = modulesOf(one).get(DiagnosisModule);
      expect(sources?.givenUpSubjects !== null, `${user} ${subscriptions}`).toBe(isLimited);
      await one.run({ kind: 'streamDelete', stream: one.stream('S0')!.key });
      expect(one.holder.session!.host.facts.link.downAt).toBe(-Infinity);
    };
    await Promise.all(cases.map(look));
  });

  it('names a limit that leaves no subscription at all', async () => {
    const [server] = await bareServers(line, 1);
    await server.start(server.config(accountsWith(0)));
    const flags = { server: `127.0.0.1:${server.place.ports.client}` };
    const { failure } = await serveCluster(flags, { NATS_USER: 'a', NATS_PASSWORD: 'p' });
    // The password is hidden wherever it occurs.
    expect(failure).toMatch(/maximum subscri.*tions exceeded/i);
  });

  it('reads no more than a stream of advisories may store, acts all the same, and more once that is allowed', async () => {
    const { open, keep, stored } = await start(line, {});
    await keep('CREATE', '$JS.EVENT.*.API');
    const one = await open('a');
    await expect.poll(() => findingsOf(one), soon).toContain('pollsSlowed');
    expect(await stored()).toBeLessThan(64 * 1024);
    expect(one.model().summary).toMatchObject({ streams: 31, readingConsumers: { of: 90 } });
    expect(one.model().periods.streams).toBeGreaterThan(60_000);

    await one.run({ kind: 'streamDelete', stream: one.stream('S29')!.key });
    await raiseLimit(one);
    await expect.poll(() => one.model().consumers.size, soon).toBe(87);
    expect(one.codes()).toEqual([]);
  });

  it('pauses before it displaces a stored advisory, and goes on once the stream has room', async () => {
    const { open, keep, client } = await start(line, { streams: 10 });
    await keep('CREATE', '$JS.EVENT.ADVISORY.>', { max_bytes: 64 * 1024 });
    await client('$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.S0.A', { stream_seq: 1 });
    // Unlike `STREAM.INFO`, this causes no advisory as long as it finds the message.
    const oldest = () => client('$JS.API.STREAM.MSG.GET.EVENTS', { seq: 1 }) as Promise<object>;
    const one = await open('a');
    await raiseLimit(one);
    await expect.poll(async () => isPaused(one) || 'error' in (await oldest()), { timeout: 40_000 }).toBe(true);
    expect(await oldest()).toHaveProperty('message');

    await keep('UPDATE', '$JS.EVENT.ADVISORY.>', { max_bytes: 16 * 1024 * 1024 });
    await expect.poll(() => isPaused(one), soon).toBe(false);
  });

  it('pauses before it fills the account', async () => {
    const { open, keep, client } = await start(line, { streams: 1, jetstream: '{ max_memory: 1MB }' });
    await keep('CREATE', '$JS.EVENT.ADVISORY.>');
    expect(await client('S0', { filler: 'x'.repeat(950_000) })).toMatchObject({ seq: 1 });
    const one = await open('a');
    await expect.poll(() => isPaused(one), soon).toBe(true);
  });

  it('notices such a stream when it is created and when it is narrowed, also as a system user', async () => {
    const { open, keep } = await start(line, { streams: 1 });
    const both = await Promise.all([open('a'), open('admin')]);
    const counts = () => both.map((one) => echoesOf(one).length);
    await keep('CREATE', '$JS.EVENT.ADVISORY.>');
    await expect.poll(counts, { timeout: 40_000 }).toEqual([1, 1]);
    await keep('UPDATE', '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>');
    await expect.poll(() => counts()[0]).toBe(0);
  });
});
