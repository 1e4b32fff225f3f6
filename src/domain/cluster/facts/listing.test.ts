import { describe, expect, it } from 'vitest';
import { aConsumer, at, streamConfig, streamState } from '#testing/builders.ts';
import { accountId, consumerName, serverId, serverName, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { AccountDetail, ReportedConsumerConfig, ReportedStream } from '#domain/replies/jsz.ts';
import { emptyServer, type ServerFacts } from './facts.ts';
import { currentListing, earlierPoll, insertListing, latestResponses, type AccountListing } from './listing.ts';
import type { Stamp } from './stamp.ts';

const app = accountId('APP');
const orders = streamName('ORDERS');
const stamp = (time: number, seq = 0): Stamp => ({ id: serverId('run1'), time: serverMs(time), seq, at: at(time) });

function stream(name: string, change: Partial<ReportedStream> = {}): ReportedStream {
  const rest = { created: serverMs(0), group: null, config: null, consumers: null, mirror: null, sources: [] };
  return { name: streamName(name), state: streamState(100), ...rest, ...change };
}

function account(...streams: readonly ReportedStream[]): AccountDetail {
  const amounts = { memory: 0, storage: 0, reservedMemory: 'unlimited', reservedStorage: 'unlimited' } as const;
  return { id: app, name: 'APP', ...amounts, streams };
}

const nobody = () => null;
function inserted(...replies: readonly (readonly [number, AccountDetail])[]): AccountListing {
  const all = replies.reduce<AccountListing | undefined>(
    (known, [time, detail]) => insertListing(known, stamp(time), detail, nobody),
    undefined,
  );
  if (!all) throw new Error('nothing was inserted');
  return all;
}

const config = (replicas: number) => streamConfig({ name: 'ORDERS', replicas });
const consumerConfig = (replicas: number): ReportedConsumerConfig => ({
  durable: true,
  description: '',
  deliverSubject: null,
  ackPolicy: 'explicit',
  deliverPolicy: 'all',
  filterSubjects: [],
  replicas,
  memory: false,
  maxAckPending: 1000,
  ackWait: 30_000,
  maxDeliver: 'unlimited',
  other: {},
});

describe('a listing', () => {
  it("is the newest by the server's clock, in any order of arrival", () => {
    const first = [1, account(stream('OLD'))] as const;
    const second = [2, account(stream('NEW'))] as const;
    for (const listing of [inserted(first, second), inserted(second, first)]) {
      expect([...listing.latest.streams.keys()]).toEqual(['NEW']);
      expect([...(listing.previous?.lastSeq.keys() ?? [])]).toEqual(['OLD']);
    }
  });

  it('keeps the positions from the second newest listing', () => {
    const at = (time: number, lastSeq: number) =>
      [time, account(stream('ORDERS', { state: streamState(lastSeq) }))] as const;
    for (const replies of [
      [at(1, 10), at(2, 20), at(3, 30)],
      [at(3, 30), at(1, 10), at(2, 20)],
      [at(2, 20), at(3, 30), at(1, 10)],
    ]) {
      const { latest, previous } = inserted(...replies);
      expect(latest.streams.get(orders)?.state.lastSeq).toBe(30);
      expect([previous?.stamp.time, previous?.lastSeq.get(orders)]).toEqual([2, 20]);
    }
  });

  it('changes nothing when received twice', () => {
    const known = inserted([1, account(stream('ORDERS'))]);
    expect(insertListing(known, stamp(1), account(stream('ORDERS')), nobody)).toBe(known);
  });

  it('changes nothing when older than all that are kept', () => {
    const known = inserted(...[2, 3, 4, 5, 6, 7].map((time) => [time, account(stream('ORDERS'))] as const));
    expect(insertListing(known, stamp(1), account(stream('ORDERS')), nobody)).toBe(known);
  });

  it.for([
    { times: [0, 5000, 10_000], earlier: 5000 },
    { times: [0, 5000, 10_000, 10_030, 10_250], earlier: 5000 },
    { times: [10_250, 5000, 10_030, 0, 10_000], earlier: 5000 },
    { times: [0, 250, 500, 750, 1000, 1250, 1500, 1750], earlier: 750 },
    { times: [0, 30], earlier: 0 },
  ])('counts polls within a second as one: $times', ({ times, earlier }) => {
    const { latest, previous } = inserted(...times.map((time) => [time, account(stream('ORDERS'))] as const));
    expect(earlierPoll(latest.stamp, previous!).time).toBe(earlier);
  });

  it('excludes stream configurations and consumers, which are kept separately', () => {
    const { latest, kept } = inserted([
      1,
      account(stream('ORDERS', { config: config(3), consumers: [aConsumer('C')] })),
    ]);
    expect(latest.streams.get(orders)).toMatchObject({ config: null, consumers: null });
    expect(kept.get(orders)).toMatchObject({
      config: { value: { replicas: 3 }, created: 0 },
      consumers: { value: [{ name: 'C' }] },
    });
  });

  it("takes the account's friendly name from the newest response", () => {
    const renamed = { ...account(), name: 'Friendly' };
    expect(inserted([1, account()], [2, renamed]).accountName).toBe('Friendly');
    expect(inserted([2, renamed], [1, account()]).accountName).toBe('Friendly');
  });
});

describe('retained stream data', () => {
  it('survives responses that omit it', () => {
    const { kept } = inserted([1, account(stream('ORDERS', { config: config(3) }))], [2, account(stream('ORDERS'))]);
    expect(kept.get(orders)?.config).toMatchObject({ stamp: { time: 1 }, value: { replicas: 3 } });
  });

  it('is the newest of each kind, in any order', () => {
    const reported = [
      [1, account(stream('ORDERS', { config: config(1), consumers: [aConsumer('A')] }))],
      [2, account(stream('ORDERS', { config: config(3) }))],
      [3, account(stream('ORDERS', { consumers: [aConsumer('B')] }))],
    ] as const;
    for (const replies of [reported, [...reported].reverse()]) {
      const own = inserted(...replies).kept.get(orders);
      expect([own?.config?.value.replicas, own?.consumers?.value.map(({ name }) => name)]).toEqual([3, ['B']]);
    }
  });

  it('records the creation time of the stream it belongs to', () => {
    const reborn = stream('ORDERS', { created: serverMs(500), config: config(1) });
    const { kept } = inserted([1, account(stream('ORDERS', { config: config(3) }))], [2, account(reborn)]);
    expect(kept.get(orders)?.config).toMatchObject({ created: 500, value: { replicas: 1 } });
  });

  it('takes consumer configurations from the newest response that has any', () => {
    const configured = stream('ORDERS', { consumers: [aConsumer('C', { config: consumerConfig(1) })] });
    const bare = stream('ORDERS', { consumers: [aConsumer('C')] });
    const own = inserted([1, account(configured)], [2, account(bare)]).kept.get(orders);
    expect(own?.consumers?.stamp.time).toBe(2);
    expect(own?.configured?.value.find(({ name }) => name === consumerName('C'))?.config?.replicas).toBe(1);
  });

  it('is shared between servers only when they report identical values', () => {
    const shared = config(3);
    const pool = () => shared;
    const same = insertListing(undefined, stamp(1), account(stream('ORDERS', { config: config(3) })), pool);
    expect(same.kept.get(orders)?.config?.value).toBe(shared);
    const other = insertListing(undefined, stamp(1), account(stream('ORDERS', { config: config(1) })), pool);
    expect(other.kept.get(orders)?.config?.value).toEqual(config(1));
  });

  it('is pruned once deleted streams outnumber existing ones', () => {
    const generations = Array.from({ length: 50 }, (_, index) => {
      return [index, account(stream(`S${index}`, { config: config(1) }))] as const;
    });
    const { kept } = inserted(...generations);
    expect(kept.size).toBeLessThanOrEqual(18);
    expect(kept.has(streamName('S49'))).toBe(true);
  });
});

describe("a server's current view of an account", () => {
  const server = (change: Partial<ServerFacts>): ServerFacts => ({ ...emptyServer(serverName('n1')), ...change });
  const accounts = (...replies: readonly (readonly [number, AccountDetail])[]) =>
    new Map([[app, inserted(...replies)]]);
  const full = (...times: readonly number[]) => times.map((time) => ({ stamp: stamp(time) }));

  it('is null before the server is polled', () => {
    expect(currentListing(server({}), app)).toBeNull();
  });

  it('is its latest listing, or no replicas once a later full response omits the account', () => {
    const reported = accounts([2, account(stream('ORDERS'))]);
    expect(currentListing(server({ accounts: reported, full: full(2, 1) }), app)?.streams.size).toBe(1);
    expect(currentListing(server({ accounts: reported, full: full(3, 2) }), app)).toMatchObject({
      stamp: { time: 3 },
      streams: new Map(),
    });
  });

  it('gives the latest two responses and whether each listed the stream', () => {
    const named = (it: ServerFacts) =>
      latestResponses(it, app, orders).map(({ stamp: { time }, named: reported }) => [time, reported]);
    const both = accounts([1, account(stream('ORDERS'))], [2, account(stream('OTHER'))]);
    expect(named(server({}))).toEqual([]);
    expect(named(server({ accounts: both }))).toEqual([
      [2, false],
      [1, true],
    ]);
    expect(named(server({ accounts: both, full: full(4, 3) }))).toEqual([
      [4, false],
      [3, false],
    ]);
    expect(named(server({ accounts: both, full: full(3, 2) }))).toEqual([
      [3, false],
      [2, false],
    ]);
  });

  it('counts a response once, even if it is both full and for the account', () => {
    const reported = accounts([2, account(stream('ORDERS'))]);
    const answers = latestResponses(server({ accounts: reported, full: full(2) }), app, orders);
    expect(answers.map(({ named }) => named)).toEqual([true]);
  });
});
