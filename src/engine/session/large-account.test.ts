import { describe, expect, it, onTestFinished } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { heldSession, recordingPage } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const names = (count: number) => Array.from({ length: count }, (_, index) => `device-${index}`);

async function watched(devices = 2000, imports = ['APP'], holders = ['n2']) {
  const clock = fakeClock();
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'], imports, now: () => clock.now() });
  addStream(cluster, 'APP', 'EMPTY', ['n1']);
  const few = addStream(cluster, 'APP', 'FEW', ['n1'], { consumers: names(20) });
  const fleet = addStream(cluster, 'APP', 'FLEET', holders, { consumers: names(devices) });
  few.created = clock.now();
  for (const stream of [few, fleet]) stream.consumedSeq = stream.lastSeq;
  const { holder, transport, faults, advance, signIn } = heldSession(cluster, clock);
  onTestFinished(() => {
    holder.stop();
    expect(faults).toEqual([]);
  });
  signIn();
  await advance(3000);
  /** The requests for consumers within a time. */
  const asked = async (ms: number) => {
    const from = transport.requests.length;
    await advance(ms);
    return transport.requests
      .slice(from)
      .flatMap(({ subject, body }) =>
        body.includes('"consumer"') ? 'all' : (/CONSUMER\.(.+)/.exec(subject)?.[1] ?? []),
      );
  };
  return { cluster, few, fleet, transport, advance, asked, ...recordingPage(holder), model: () => holder.view!.model };
}

describe('in an account with many consumers', () => {
  it('the page of a stream without any asks for none, and follows the stream every 2 s', async () => {
    const { cluster, watch, asked } = await watched();
    const stream = keyOf('EMPTY');
    const [rows] = [watch('streams', { stream }), watch('consumerList', { stream })];
    for (const lastSeq of [200, 300, 400]) {
      cluster.streams.get('APP EMPTY')!.lastSeq = lastSeq;
      expect(await asked(2200)).toEqual([]);
      expect(rows()?.[0]?.state?.lastSeq).toBe(lastSeq);
    }
  });

  it("a consumer's page asks for that consumer alone, and sees it go", async () => {
    const { fleet, watch, asked, model } = await watched();
    const rows = watch('consumers', { stream: keyOf('FLEET'), consumer: 'device-7' });
    fleet.consumerStates!.set('device-7', { delivered: 60, floor: 50 });
    expect(new Set(await asked(4200))).toEqual(new Set(['INFO.FLEET.device-7']));
    expect(rows()).toMatchObject([{ name: 'device-7', pending: 40, ackPending: 10, mark: 'ok' }]);
    fleet.consumers = fleet.consumers.filter((name) => name !== 'device-7');
    await asked(2200);
    expect([rows(), model().consumers.size]).toEqual([[], 2019]);
  });

  it("a stream's page lists its own, and the next poll of all overtakes what it has found", async () => {
    const { few, watch, close, asked, model } = await watched();
    const rows = watch('consumers', { stream: keyOf('FEW') });
    few.consumers = ['device-1', 'new'];
    expect(new Set(await asked(4200))).toEqual(new Set(['LIST.FEW']));
    expect(rows()?.map(({ name }) => name)).toEqual(['device-1', 'new']);
    close();
    few.consumers = ['device-0', 'device-1'];
    expect(await asked(15_000)).toEqual(['all']);
    expect(model().consumersByStream.get(keyOf('FEW'))?.rows).toMatchObject([
      { name: 'device-0', pending: 0 },
      { name: 'device-1', pending: 0 },
    ]);
  });

  it('without access to the account, that page has all of them read', async () => {
    const { few, watch, asked } = await watched(2000, []);
    const rows = watch('consumers', { stream: keyOf('FEW') });
    few.consumers = ['new'];
    expect(new Set(await asked(4200))).toEqual(new Set(['all']));
    expect(rows()).toMatchObject([{ name: 'new' }]);
  });

  it('new messages do not have them built again, and the loss of a server only its own', async () => {
    const { cluster, fleet, advance, model } = await watched();
    const setOf = (name: string) => model().consumersByStream.get(keyOf(name))!;
    const before = [setOf('FLEET'), setOf('FEW')];
    fleet.lastSeq += 1;
    await advance(3000);
    expect(model().streams.get(keyOf('FLEET'))?.state?.lastSeq).toBe(101);
    expect(setOf('FLEET')).toBe(before[0]);
    nodeOf(cluster, 'n2').up = false;
    await advance(5000);
    expect(setOf('FEW')).toBe(before[1]);
    expect(new Set(setOf('FLEET').rows.map(({ mark }) => mark))).toEqual(new Set(['crit']));
    nodeOf(cluster, 'n2').up = true;
    await advance(3000);
    expect(new Set(setOf('FLEET').rows.map(({ mark }) => mark))).toEqual(new Set(['ok']));
  });

  it('servers are asked in turn, and pages learn the period', async () => {
    const { transport, watch, advance, model } = await watched(3200, [], ['n3', 'n1', 'n2']);
    const bodies = transport.requests
      .filter(({ body }) => body.includes('"consumer"'))
      .map(({ body }) => JSON.parse(body) as object);
    expect(bodies).toMatchObject(['n1', 'n2', 'n3'].map((name) => ({ server_name: name })));
    expect([...model().consumers.values()].filter(({ mark }) => mark === 'ok')).toHaveLength(3220);
    const rows = watch('cluster');
    await advance(1000);
    expect(rows()?.[0]?.periods).toEqual({ streams: 5000, consumers: 60_000 });
  });

  it('none is polled if no reply could hold them, the model says so, and a page still gets its own', async () => {
    const { transport, watch, close, advance, model } = await watched(60_000);
    expect(model().summary).toMatchObject({ mark: 'unknown', omittedConsumers: 60_020, readingConsumers: null });
    expect(model().streams.get(keyOf('FLEET'))).toMatchObject({
      config: { replicas: 1 },
      consumers: { isOmitted: true },
    });
    const rows = watch('consumers', { stream: keyOf('FEW') });
    await advance(20_000);
    expect(rows()).toHaveLength(20);
    expect(transport.requests.filter(({ body }) => body.includes('"consumer"'))).toEqual([]);
    const incidents = watch('incidents');
    await advance(60_000);
    expect(
      incidents()?.flatMap(({ findings }) => findings.filter(({ code }) => code === 'consumersUnread')),
    ).toMatchObject([{ values: { consumers: 60_020 } }]);
    close();
    await advance(310_000);
    expect(model().consumers.size).toBe(0);
  });
});

it('finds, keeps and clears the trouble of a stream whose consumers are judged only when they change', async () => {
  const { few, watch, advance } = await watched(0);
  const incidents = watch('incidents');
  const found = () => incidents()?.flatMap(({ findings }) => findings.filter(({ code }) => code === 'consumerAhead'));
  few.consumedSeq = 500;
  few.lastSeq = 500;
  await advance(20_000);
  few.lastSeq = 400;
  await advance(60_000);
  expect(found()).toMatchObject([{ count: 20, phase: 'open' }]);
  few.lastSeq = 500;
  await advance(60_000);
  expect(found()).toMatchObject([{ phase: 'quiet' }]);
});

it.each([
  ['only while it changes', ['APP'], false],
  ['all the time, without access to the account', [], true],
])('reads an account with many streams for the page of one %s', async (_, imports, isReadAtRest) => {
  const { cluster, transport, watch, advance } = await watched(0, imports);
  for (const name of names(400)) addStream(cluster, 'APP', name, ['n1', 'n2', 'n3']);
  await advance(6000);
  const rows = watch('streams', { stream: keyOf('device-7') });
  await advance(4000);
  const from = transport.requests.length;
  await advance(4200);
  expect(transport.requests.slice(from).some(({ subject }) => subject.endsWith('APP.JSZ'))).toBe(isReadAtRest);
  for (const lastSeq of [200, 300, 400]) {
    cluster.streams.get('APP device-7')!.lastSeq = lastSeq;
    await advance(2500);
    expect(rows()?.[0]?.replicas.map(({ state }) => state?.lastSeq)).toEqual([lastSeq, lastSeq, lastSeq]);
  }
});
