import { describe, expect, it } from 'vitest';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { streamUnrecovered } from '#domain/cluster/diagnosis/replicas/stream-offline.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { aCluster, at, clockSkew, live, streamState, type TestCluster } from '#testing/builders.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { aFinding } from '#testing/incidents.ts';
import { englishTranslator } from '#testing/messages.ts';
import { Replay } from '#testing/replay.ts';
import { disconnected, reporting, threeServers, withOrders } from '#testing/replica-states.ts';
import { sourcesOf } from '#testing/rule-sources.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { worker } from '#testing/work-states.ts';
import { memoryDocumentStore, type ClusterDocuments } from '#engine/storage/document-store.ts';
import { LossBook, type LossBookDeps } from './loss-book.ts';

type Config = Partial<ReportedStreamConfig>;
type State = ReturnType<typeof reporting>;

const serverTime = (ms: number) => serverMs(at(ms) + clockSkew);
const key = streamKey(domainName(''), accountId('APP'), streamName('ORDERS'));
const restart = (cluster: TestCluster, ...names: string[]) =>
  names.reduce((all, name) => all.restart(name, 20_000), cluster);
const restarted = restart(withOrders, 'n1', 'n2', 'n3');
const replaced = restarted.changeStream('ORDERS', { created: serverTime(21_000) });
const single = threeServers.withStream('ORDERS', ['n3'], { config: true });

/** ORDERS has the sequences `first` to `last`. Those up to `old` were stored before the restart. */
function holding(cluster: TestCluster, { first = 1, last = 100, old = 100 } = {}, config: Config = {}): State {
  const messages = last - first + 1;
  const timeOf = (sequence: number) => (messages === 0 ? null : serverTime(sequence + (sequence <= old ? 0 : 20_000)));
  return reporting(cluster, (_, stream) => ({
    state: { ...streamState(last), messages, firstSeq: first, firstTime: timeOf(first), lastTime: timeOf(last) },
    config: stream.config && { ...stream.config, ...config },
  }));
}

const erased = (cluster: TestCluster) =>
  reporting(cluster, (_, { state }) => ({ state: { ...state, firstTime: serverTime(1), lastTime: serverMs(0) } }));
const gone = holding(restarted.withoutStream('ORDERS'));
const deleted = holding(withOrders.withoutStream('ORDERS'));
const empty = { last: 0, old: 0 };

function newDocuments(): ClusterDocuments {
  const store = memoryDocumentStore();
  return { read: (kind) => store.read('', kind), write: (kind, value) => store.write('', kind, value) };
}

/** A run of the service, which polls every 2 s. */
class Run {
  readonly activity = new Map<string, ActivityRow>();
  hasAdvisories = false;
  isAccountOff = false;
  readonly replay;
  readonly clock;
  readonly book;

  constructor(
    readonly documents = newDocuments(),
    earlier = emptyInventory(),
    public ms = 0,
    deps: Partial<LossBookDeps> = {},
  ) {
    this.replay = new Replay(earlier, []);
    this.clock = fakeClock(at(ms));
    this.book = new LossBook({
      clock: this.clock,
      documents: () => documents,
      takeEarlier: () => earlier,
      evidence: () => ({
        activity: this.activity,
        // The builder lists only accounts with streams, and a real server all that have JetStream.
        facts: this.isAccountOff ? this.replay.facts : { servers: new Map() },
        balances: this.replay.balances,
        hasAdvisories: () => this.hasAdvisories,
      }),
      canClose: true,
      onError: () => undefined,
      ...deps,
    });
  }

  /** Resolves with the open losses. */
  async keep(state: State, duration = 80_000) {
    for (const end = this.ms + duration; this.ms < end; this.ms += 2000) {
      this.book.observe(this.replay.then(this.ms + 100, state(this.ms, 0).observations), this.replay.picture.inventory);
      await this.clock.advance(2000);
    }
    return [...this.book.open.values()].map(({ code, messages }) => `${code} ${messages}`);
  }

  next(inventory = this.replay.picture.inventory) {
    return new Run(this.documents, inventory, this.ms);
  }
}

async function watching(state = holding(withOrders), run = new Run()) {
  expect(await run.keep(state, 20_000)).toEqual([]);
  return run;
}

describe.each(['running', 'stopped'])('with the service %s, a restart', (service) => {
  const after = async (before?: State) => {
    const run = await watching(before);
    return service === 'running' ? run : run.next();
  };

  it.each<[string, State, string]>([
    ['is gone', gone, 'streamsDropped 100'],
    ['is gone among others', holding(restarted.withoutStream('ORDERS').withStream('A', ['n3'])), 'streamsDropped 100'],
    [
      'is gone after two servers restarted',
      holding(restart(withOrders, 'n1', 'n2').withoutStream('ORDERS')),
      'streamsDropped 100',
    ],
    ['was created again', holding(replaced, empty), 'streamsDropped 100'],
    ['was created again and has overtaken the old one', holding(replaced, { last: 500, old: 0 }), 'streamsDropped 100'],
    ['is empty', holding(restarted, empty), 'streamRewound 100'],
    [
      'is empty, from the memory of three servers',
      holding(restarted, empty, { storage: 'memory' }),
      'streamRewound 100',
    ],
    ['has new messages under the old sequences', holding(restarted, { last: 500, old: 0 }), 'streamRewound 100'],
    ['lacks its newest messages', holding(restarted, { last: 70 }), 'streamRewound 30'],
    ['lacks its oldest messages', holding(restarted, { first: 41 }), 'streamRewound 40'],
  ])('has lost messages of a stream that %s', async (_, state, loss) => {
    expect(await (await after()).keep(state)).toEqual([loss]);
  });

  it.each<[string, State, State?]>([
    ['continues', holding(restarted, { last: 150 })],
    ['only reports another creation time', holding(replaced, { last: 150 })],
    [
      'has an earlier start as its creation time, and only new messages',
      holding(
        restarted.changeStream('ORDERS', { created: serverTime(0) }),
        { first: 201, last: 300 },
        { maxMessages: 100 },
      ),
    ],
    [
      'had neither messages nor consumers, and is rewound',
      holding(restarted, empty),
      holding(withOrders, { first: 101 }),
    ],
    ['reports 1970 for its erased last message', erased(restarted), erased(withOrders)],
    ['is on a server that is still down', holding(restart(single, 'n1', 'n2').kill('n3')), holding(single)],
    ['was deleted while no server restarted', deleted],
    ['was deleted while most of its servers ran', holding(restart(withOrders, 'n3').withoutStream('ORDERS'))],
    ['was empty and is created again', holding(replaced, empty), holding(withOrders, { first: 101 })],
    ['would have expired', holding(replaced, empty), holding(withOrders, {}, { maxAge: 5000 })],
    ['has expired messages', holding(restarted, { first: 41 }, { maxAge: 5000 })],
    ['is a work queue', holding(restarted, { first: 41 }, { retention: 'workqueue' })],
    ['is at its limit', holding(restarted, { first: 41, last: 140 }, { maxMessages: 100 })],
    ['an application deletes from', holding(restarted, { first: 41 }), holding(withOrders, { first: 21 })],
    ['was in the memory of one server', gone, holding(single, {}, { storage: 'memory' })],
  ])('has lost nothing of a stream that %s', async (_, state, before) => {
    const run = await after(before);
    expect(await run.keep(state, 120_000)).toEqual([]);
    expect(run.book.isChecking).toBe(false);
  });
});

it('finds a loss on a server that has come back under another name', async () => {
  const on = (name: string) => aCluster().withServers(name).withStream('ORDERS', [name], { config: true });
  const run = (await watching(holding(on('old')))).next();
  const renamed = restart(on('new'), 'new').changeStream('ORDERS', { created: serverTime(21_000) });
  expect(await run.keep(holding(renamed, empty))).toEqual(['streamsDropped 100']);
});

it.each<[string, object, State, string[]]>([
  ['a client’s deletion', { kind: 'streamDeleted', client: {} }, gone, []],
  ['a purge', { kind: 'streamPurged' }, holding(restarted, { first: 101 }), []],
  ['a server’s own deletion', { kind: 'streamDeleted' }, gone, ['streamsDropped 100']],
  ['a failed deletion', { kind: 'action', action: 'streamDelete', outcome: 'failed' }, gone, ['streamsDropped 100']],
  ['the deletion of an earlier stream', { kind: 'streamDeleted', client: {}, at: at(0) }, gone, ['streamsDropped 100']],
])('only a request explains a loss: %s', async (_, row, state, losses) => {
  const run = await watching();
  run.activity.set('', { at: at(21_000), place: { kind: 'stream', stream: key }, ...row } as ActivityRow);
  expect(await run.keep(state)).toEqual(losses);
});

it.each([
  [[], ['streamsDropped 100']],
  [['A', 'B'], []],
])('a stream that vanishes soon after a restart is lost only if most do: beside %j', async (others, losses) => {
  const cluster = others.reduce((all, name) => all.withStream(name, ['n3']), single);
  const run = await watching(holding(cluster));
  await run.keep(holding(restart(cluster, 'n3')), 30_000);
  expect(await run.keep(holding(restart(cluster, 'n3').withoutStream('ORDERS')), 200_000)).toEqual(losses);
});

describe('a stream that is gone from running servers', () => {
  const place = { kind: 'stream', stream: key };

  it('has vanished if they no longer list its account, and is back with that account', async () => {
    const run = await watching();
    run.isAccountOff = true;
    expect(await run.keep(deleted, 30_000)).toEqual(['streamsVanished 100']);
    const next = run.next();
    await next.keep(deleted, 4000);
    expect([...next.book.open.values()]).toMatchObject([{ cause: 'accountOff' }]);
    expect(await next.keep(holding(withOrders), 4000)).toEqual([]);
  });

  it.each<[string, readonly object[], string[]]>([
    ['none told of a deletion', [], ['streamsVanished 100']],
    ['only the polls showed a deletion', [{ kind: 'streamDeleted', place, isPolled: true }], ['streamsVanished 100']],
    ['one announced its deletion', [{ kind: 'streamDeleted', place }], []],
    ['more came than are listed', Array.from({ length: 500 }, () => ({ kind: 'streamDeleted', place: null })), []],
  ])('while the account’s advisories arrive, and %s', async (_, rows, losses) => {
    const run = await watching();
    run.hasAdvisories = true;
    for (const [id, row] of rows.entries()) run.activity.set(String(id), { at: at(21_000), ...row } as ActivityRow);
    expect(await run.keep(deleted, 30_000)).toEqual(losses);
  });

  const electing = withOrders.changeStream('ORDERS', { leader: null });
  const ledByN2 = withOrders.changeStream('ORDERS', { leader: 'n2' });
  const restarting = (name: string) => withOrders.restart(name, 26_000);

  // Only a stream's leader announces its deletion.
  it.each([
    ['it was last seen without a leader', electing, withOrders, []],
    ['its leader has restarted', ledByN2, restarting('n2'), []],
    ['only a follower has restarted', ledByN2, restarting('n3'), ['streamsVanished 100']],
  ])('while the account’s advisories arrive, but %s', async (_, before, after, losses) => {
    const run = await watching(holding(ledByN2));
    run.hasAdvisories = true;
    await run.keep(holding(before), 6000);
    expect(await run.keep(holding(after.withoutStream('ORDERS')), 120_000)).toEqual(losses);
  });
});

describe('a restart empties a stream in the memory of one server', () => {
  const read = (cluster: TestCluster, pending: number, durable: boolean, state = {}) => {
    const nothing = { consumerSeq: 0, streamSeq: 0, lastActive: null };
    const consumers = [worker({ pending, waiting: 0, delivered: nothing, ackFloor: nothing }, { durable })];
    return holding(cluster.changeStream('ORDERS', { consumers }), state, { storage: 'memory', replicas: 1 });
  };

  it.each([
    ['a durable consumer has lost its unread messages', 70, true, ['streamRewound 70']],
    ['a durable consumer that had read all has lost nothing', 0, true, []],
    ['nor has an ephemeral one', 70, false, []],
  ])('%s', async (_, pending, durable, losses) => {
    const run = await watching(read(single, pending, durable));
    expect(await run.keep(read(restart(single, 'n3'), 0, durable, empty))).toEqual(losses);
    if (durable) expect(run.replay.balances.stream(key)?.removedUnread.least).toBe(pending);
  });

  const emptied = read(restart(single, 'n3'), 0, true, empty);

  it('the unread messages are not forgotten while the server is down for minutes', async () => {
    const run = await watching(read(single, 70, true));
    await run.keep(read(single.kill('n3'), 70, true), 300_000);
    expect(await run.keep(emptied)).toEqual(['streamRewound 70']);
  });

  it('nor if the connection is back before the consumers are known again', async () => {
    const run = await watching(read(single, 70, true));
    await run.keep(disconnected as State, 2000);
    run.ms -= 1990;
    await run.keep((ms) => ({ observations: [live(ms), ...restart(single, 'n3').liveness(ms)] }), 2000);
    expect(await run.keep(emptied)).toEqual(['streamRewound 70']);
  });
});

describe('a stream that looks short after a restart', () => {
  it('is not called sound meanwhile, and has lost nothing if it catches up', async () => {
    const run = await watching();
    await run.keep(holding(restarted, { last: 70 }), 6000);
    expect(run.book.isChecking).toBe(true);
    expect(await run.keep(holding(restarted, { last: 150 }))).toEqual([]);
  });

  it('has lost messages if new ones fill the gap', async () => {
    const run = await watching();
    await run.keep(holding(restarted, { last: 80, old: 70 }), 2000);
    expect(await run.keep(holding(restarted, { last: 150, old: 70 }))).toEqual(['streamRewound 20']);
  });

  it('is still compared if the service restarts just then', async () => {
    const run = await watching();
    expect(await run.keep(holding(restarted, empty), 4000)).toEqual([]);
    expect(await run.next().keep(holding(restarted, empty))).toEqual(['streamRewound 100']);
  });
});

describe('a loss', () => {
  async function lost(run = new Run()) {
    expect(await (await watching(undefined, run)).keep(gone)).toEqual(['streamsDropped 100']);
    return run;
  }

  it('outlasts a new stream of that name, a restart of the service and days', async () => {
    const run = await lost();
    await run.keep(holding(replaced, empty), 10_000);
    run.ms += 7 * 86_400_000;
    expect(await run.next().keep(holding(replaced, { last: 500, old: 0 }))).toEqual(['streamsDropped 100']);
  });

  it('outlasts an older backup, also once publishers have passed the old end', async () => {
    const run = await lost();
    await run.keep(holding(replaced, { last: 70 }), 4000);
    expect(await run.next().keep(holding(replaced, { last: 500, old: 70 }))).toEqual(['streamsDropped 100']);
  });

  it.each([
    ['the old disks', restarted],
    ['a complete backup', replaced],
  ])('ends with %s', async (_, cluster) => {
    expect(await (await lost()).keep(holding(cluster, { last: 150 }), 4000)).toEqual([]);
  });

  it('stays closed in another tab, and after a restart with the old inventory', async () => {
    const run = await watching();
    const { inventory } = run.replay.picture;
    const tab = await lost(new Run(run.documents));
    await run.keep(gone);
    expect(await run.book.close(() => true)).toBe(true);
    expect(await tab.keep(gone, 30_000)).toEqual([]);
    expect(await run.next(inventory).keep(gone)).toEqual([]);
  });

  it('is listed while the disk is full, and stored afterwards', async () => {
    const stored = newDocuments();
    const disk: ClusterDocuments = { ...stored, write: () => Promise.reject(new Error('no space')) };
    const run = await lost(new Run(disk));
    Object.assign(disk, stored);
    await run.keep(gone, 30_000);
    expect(await run.next().keep(gone, 4000)).toEqual(['streamsDropped 100']);
  });

  it('is listed for a day where nobody can close it', async () => {
    const run = await lost(new Run(undefined, undefined, 0, { canClose: false }));
    await run.clock.advance(86_400_000);
    expect(run.book.open.size).toBe(0);
  });

  it.each([
    ['just started', gone, ['streamsDropped 100']],
    ['been running all along', deleted, []],
  ])('follows a page to an unknown cluster only if it has restarted: its servers have %s', async (_, state, losses) => {
    const [run, next] = [await watching(), new Run()];
    await run.keep(state, 4000);
    await run.book.handOver(run.replay.model, next.documents);
    expect(await next.keep(state, 4000)).toEqual(losses);
  });
});

describe('a server that has the files of a stream and does not run it', () => {
  const error = {
    account: accountId('APP'),
    stream: streamName('ORDERS'),
    text: "JetStream stream 'APP > ORDERS' could not be recovered",
  };
  const checked =
    (state: State, ...errors: object[]): State =>
    (ms, elapsed) => ({
      observations: [
        ...state(ms, elapsed).observations,
        ...restarted.up.map((name) => restarted.healthOf(name, ms + 30, ...(name === 'n1' ? errors : []))),
      ],
    });

  it('has lost nothing until the files are gone too', async () => {
    const run = new Run();
    await run.keep(holding(withOrders), 20_000);
    expect(await run.keep(checked(gone, error), 200_000)).toEqual([]);
    expect(await run.keep(checked(gone), 100_000)).toEqual(['streamsDropped 100']);
  });

  it('is not one that is deleting a stream', async () => {
    const run = new Run();
    await run.keep(checked(gone, { ...error, stream: streamName('.ORDERS.xyz') }), 20_000);
    const { model, facts } = run.replay;
    const results = streamUnrecovered({ ...sourcesOf(model, facts), isRaised: () => false, ruleErrors: [] });
    expect(results.filter(({ kind }) => kind === 'bad')).toEqual([]);
  });

  it('is told to put its cluster block back', async () => {
    const run = new Run();
    await run.keep(holding(withOrders), 20_000);
    await run.keep(checked(gone, error), 100_000);
    const { model, facts } = run.replay;
    const input = { ...sourcesOf(model, facts, { doubted: run.book.doubted }), isRaised: () => false, ruleErrors: [] };
    const [result] = streamUnrecovered(input);
    expect(result).toMatchObject({ candidate: { code: 'streamOffline', subjects: [{ name: 'APP / ORDERS' }] } });
    const { code, subjects, values } = (result as Extract<RuleResult, { kind: 'bad' }>).candidate;
    const finding = aFinding({ code, subjects, values });
    const { evidence, steps } = describeFinding(await englishTranslator(), finding);
    expect(evidence).toMatch(/^n1 now runs without a cluster, and cannot run replicated streams/);
    expect(steps).toEqual([expect.stringContaining('Put the cluster block back'), expect.stringContaining('to R1')]);
  });
});
