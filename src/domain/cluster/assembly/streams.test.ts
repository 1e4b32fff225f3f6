import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { fold, modelOf, Replay, streamIn } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { AccountAccess, Observation } from '#domain/replies/observation.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { assemble, blocksIn } from './assemble.ts';

const app = accountId('APP');
const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']);
const numerous = three.withStream('T', ['n2']).withStream('O', ['n3'], { account: 'OTHER' });
const names = (ms: number, ...list: readonly string[]): Observation => ({
  kind: 'names',
  at: at(ms),
  account: app,
  names: list.map(streamName),
});
const access = (value: AccountAccess): Observation => ({ kind: 'access', at: at(1), account: app, access: value });
const deleted = (stream: string, ms: number, time?: number): Observation => ({
  kind: 'advisory',
  at: at(ms),
  advisory: {
    kind: 'assetChanged',
    id: `deleted-${stream}-${ms}`,
    time: time === undefined ? null : serverMs(time),
    account: app,
    stream: streamName(stream),
    consumer: null,
    action: 'deleted',
  },
});
const block = (replay: Replay, key: string) => blocksIn(replay.model).get(key);

describe('the streams of one account', () => {
  it('are reused as a block when nothing was reported about them', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    const [app, other] = [block(replay, '\nAPP'), block(replay, '\nOTHER')];
    replay.then(2_100, numerous.liveness(2_000), numerous.statsz(2_010));
    expect([block(replay, '\nAPP'), block(replay, '\nOTHER')]).toEqual([app, other]);
    expect(block(replay, '\nAPP')).toBe(app);
    expect(block(replay, '\nOTHER')).toBe(other);
  });

  it('hold on to no reply about another account, which may be replaced long before they are', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    const held = inspect(block(replay, '\nOTHER'), { depth: null });
    expect(held).toContain("name: 'O'");
    expect(held).not.toContain("name: 'S'");
  });

  it('are the only ones rebuilt when a server reports on just that account', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    const [app, other] = [block(replay, '\nAPP'), block(replay, '\nOTHER')];
    replay.then(1_100, [numerous.changeStream('T', { lastSeq: 101 }).accountPlacementOf('n2', 'APP', 1_000)]);
    expect(block(replay, '\nOTHER')).toBe(other);
    expect(block(replay, '\nAPP')).not.toBe(app);
    expect(replay.stream('T')?.state?.lastSeq).toBe(101);
  });

  it('are rebuilt when a server stops or starts responding', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    const other = block(replay, '\nOTHER');
    replay.then(2_100, numerous.kill('n1').rollCall(2_000));
    expect(block(replay, '\nOTHER')).not.toBe(other);
  });

  it('keep the same row map when a poll brings nothing new', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    const { streams } = replay.model;
    replay.then(2_100, numerous.poll(2_000));
    expect(replay.model.streams).toBe(streams);
    replay.then(4_100, numerous.changeStream('T', { lastSeq: 101 }).poll(4_000));
    expect(replay.model.streams).not.toBe(streams);
    expect(replay.stream('S')).toBe(streams.get(streamKey(domainName(''), app, streamName('S'))));
  });

  it('are not reused while one is only remembered, since time may resolve its unknown state', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    replay.then(2_100, numerous.kill('n2').poll(2_000));
    const before = block(replay, '\nAPP');
    replay.then(2_200);
    expect(block(replay, '\nAPP')).not.toBe(before);
    expect(replay.stream('T')).toMatchObject({ source: 'remembered', health: 'unreachable' });
  });

  it("are the same with and without the previous model's cache", () => {
    const observations = [live(), ...numerous.poll(0), ...numerous.changeStream('S', { lastSeq: 200 }).poll(2_000)];
    const first = assemble(fold(observations.slice(0, 9)), emptyInventory(), null, at(100));
    const saved = assemble(fold(observations), emptyInventory(), first, at(2_100));
    const fresh = assemble(fold(observations), emptyInventory(), null, at(2_100));
    expect([...saved.streams.values()].map(({ state, health }) => [state, health])).toEqual(
      [...fresh.streams.values()].map(({ state, health }) => [state, health]),
    );
  });
});

describe('a stream of the same name', () => {
  it('in another account is a different stream', () => {
    const twice = three.withStream('S', ['n2'], { account: 'OTHER', lastSeq: 7 });
    const model = modelOf(twice.poll(0), 100);
    expect(streamIn(model, 'S')).toMatchObject({ replicas: { length: 3 } });
    expect(streamIn(model, 'S', '', 'OTHER')).toMatchObject({ replicas: { length: 1 }, state: { lastSeq: 7 } });
  });

  it('in another domain is a different stream', () => {
    const edge = three.withServer('leaf', { domain: 'EDGE', cluster: 'EDGE' });
    const replies = [three.placementOf('n1', 20), edge.withStream('S', ['leaf']).placementOf('leaf', 20)];
    const model = modelOf([...edge.liveness(0), ...edge.statsz(10), ...replies], 100);
    expect(streamIn(model, 'S', 'EDGE')).toMatchObject({ replicas: [{ server: 'leaf', role: 'single' }] });
    expect(streamIn(model, 'S')?.replicas).toHaveLength(3);
  });
});

describe('a stream that no server reports', () => {
  const after = (cluster: TestCluster, ...more: readonly Observation[]) => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    replay.then(2_100, cluster.poll(2_000), more);
    return replay;
  };
  const unresponsive = numerous.kill('n2');

  it('is removed by a deletion after it was last seen, but not by an older one', () => {
    expect(after(unresponsive, deleted('T', 50)).stream('T')).toBeUndefined();
    expect(after(unresponsive, deleted('T', 10)).stream('T')).toMatchObject({ health: 'unreachable' });
    expect(after(unresponsive, deleted('U', 50)).stream('T')).toMatchObject({ health: 'unreachable' });
  });

  it("is removed when its account's stream list omits it", () => {
    expect(after(unresponsive, names(2_050, 'S')).stream('T')).toBeUndefined();
    expect(after(unresponsive, names(2_050, 'S', 'T')).stream('T')).toMatchObject({ health: 'unreachable' });
    expect(after(unresponsive, names(10, 'S')).stream('T')).toMatchObject({ health: 'unreachable' });
  });

  it("is not removed by another account's list", () => {
    const other: Observation = { kind: 'names', at: at(2_050), account: accountId('OTHER'), names: [] };
    expect(after(unresponsive, other).stream('T')).toMatchObject({ health: 'unreachable' });
  });

  it('is removed on deletion, before its responding servers report it gone', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    replay.then(200, [deleted('T', 150)]);
    expect(replay.stream('T')).toBeUndefined();
    expect(replay.stream('S')).toBeDefined();
  });

  it('is shown from its first report when recreated', () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    replay.then(200, [deleted('T', 150)]);
    replay.then(2_100, numerous.changeStream('T', { created: 1_000 }).poll(2_000));
    expect(replay.stream('T')).toMatchObject({ source: 'reported', health: 'healthy', created: 1_000 });
  });
});

describe('a deleted stream that a follower still reports', () => {
  const without = numerous.withoutStream('S');
  const crossed = () => {
    const replay = new Replay();
    replay.then(100, numerous.poll(0));
    replay.then(200, [deleted('S', 150, 150)]);
    replay.then(300, [
      without.accountPlacementOf('n1', 'APP', 250),
      without.accountPlacementOf('n2', 'APP', 250),
      numerous.accountPlacementOf('n3', 'APP', 250),
    ]);
    return replay;
  };

  it('does not reappear as a stream without quorum', () => {
    expect(crossed().stream('S')).toBeUndefined();
  });

  it('is not remembered once the follower has deleted it too', () => {
    const replay = crossed();
    replay.then(2_100, without.poll(2_000));
    expect(replay.stream('S')).toBeUndefined();
  });

  it('does not hide a new stream of the same name', () => {
    const replay = crossed();
    replay.then(500, numerous.changeStream('S', { created: 350 }).poll(400));
    expect(replay.stream('S')).toMatchObject({ health: 'healthy', created: 350 });
  });

  it('is shown if servers keep reporting it', () => {
    const replay = crossed();
    replay.then(4_100, numerous.poll(4_000));
    expect(replay.stream('S')).toMatchObject({ source: 'reported', created: 0 });
  });
});

describe('a stream that its servers do not run', () => {
  const reason = 'unsupported - config error: unknown field "allow_msg_counter"';
  const reported = (ms: number, ...offline: readonly string[]): readonly Observation[] => [
    names(ms, 'S', 'CNT'),
    {
      kind: 'offline',
      at: at(ms + 5),
      account: app,
      reasons: new Map(offline.map((name) => [streamName(name), reason])),
    },
  ];

  it('is unavailable, with the reason they give', () => {
    const seen = (...observations: readonly Observation[]) =>
      streamIn(modelOf([...three.poll(0), ...observations], 100), 'CNT');
    expect(seen(...reported(10, 'CNT'))).toMatchObject({
      source: 'named',
      health: 'unreachable',
      mark: 'crit',
      offline: reason,
    });
    expect(seen(...reported(10))).toBeUndefined();
  });

  it('stays unavailable when a standalone server lists it as empty, until its contents are reported', () => {
    const single = aCluster().withServer('hub', { jetstream: true });
    const listed = (ms: number, lastSeq: number) =>
      single
        .withStream('CNT', ['hub'], { lastSeq })
        .poll(ms)
        .map((one) => (one.kind === 'placement' ? withoutCluster(one) : one));
    const replay = new Replay();
    replay.then(100, listed(0, 0), reported(50, 'CNT'));
    expect(replay.stream('CNT')).toMatchObject({ offline: reason, mark: 'crit' });
    replay.then(2_100, listed(2_000, 0));
    expect(replay.stream('CNT')).toMatchObject({ offline: reason });
    replay.then(4_100, listed(4_000, 5));
    expect(replay.stream('CNT')).toMatchObject({ offline: null, health: 'healthy' });
  });

  /** Converts the response to that of a standalone server. */
  function withoutCluster(observation: Extract<Observation, { kind: 'placement' }>): Observation {
    const accounts = observation.reply.accounts.map((account) => ({
      ...account,
      streams: account.streams.map((stream) => ({
        ...stream,
        group: stream.group && { ...stream.group, cluster: null },
      })),
    }));
    return { ...observation, reply: { ...observation.reply, accounts } };
  }
});

describe('a stream that only its account lists', () => {
  const dead = three.kill('n3');
  const named = (observations: readonly Observation[], ms = 100) => streamIn(modelOf(observations, ms), 'HIDDEN');

  it('is unavailable once every responding server has been polled since', () => {
    expect(named([...dead.poll(0), names(10, 'S', 'HIDDEN')])).toEqual({
      key: streamKey(domainName(''), app, streamName('HIDDEN')),
      domain: '',
      account: 'APP',
      accountName: 'APP',
      name: 'HIDDEN',
      source: 'named',
      health: 'unreachable',
      offline: null,
      intake: 'open',
      mark: 'crit',
      cluster: null,
      configuredReplicas: null,
      config: null,
      group: {
        name: null,
        leadership: { kind: 'unknown', last: null },
        quorum: { have: null, need: 1, of: 1 },
        desired: null,
      },
      replicas: [],
      spare: null,
      state: null,
      clockShift: 0,
      consumers: null,
      asOf: null,
      created: null,
      mirror: null,
      sources: [],
    });
  });

  it('is unknown while a responding server has not been polled since', () => {
    expect(named([...dead.poll(0), names(50, 'S', 'HIDDEN')])).toMatchObject({ health: 'unknown', mark: 'unknown' });
    const unasked = dead.poll(0).filter((it) => it.kind !== 'placement' || it.reply.server.name !== 'n2');
    expect(named([...unasked, names(10, 'S', 'HIDDEN')])).toMatchObject({ health: 'unknown' });
  });

  it('stays unavailable when listed again before the next poll', () => {
    const replay = new Replay();
    replay.then(100, dead.poll(0), [names(10, 'S', 'HIDDEN')]);
    replay.then(10_100, dead.rollCall(8_000), dead.statsz(8_010), dead.placement(8_020), [
      names(10_000, 'S', 'HIDDEN'),
    ]);
    expect(replay.stream('HIDDEN')).toMatchObject({ source: 'named', health: 'unreachable' });
  });

  it('is unknown while our connection is down', () => {
    const off: Observation = { kind: 'link', at: at(50), link: 'stale' };
    expect(named([...dead.poll(0), names(10, 'S', 'HIDDEN'), off])).toMatchObject({ health: 'unknown' });
  });

  it('is hidden when all servers respond without it or it has since been deleted', () => {
    expect(named([...three.poll(0), names(10, 'S', 'HIDDEN')])).toBeUndefined();
    expect(named([...dead.poll(0), names(10, 'S', 'HIDDEN'), deleted('HIDDEN', 50)])).toBeUndefined();
    expect(named([...dead.poll(0), names(10, 'S', 'HIDDEN'), deleted('HIDDEN', 5)])).toBeDefined();
  });

  it('does not depend on servers without JetStream, responding or not', () => {
    const edge = three.withServer('edge', { jetstream: false });
    const silentEdge = [...edge.poll(0), ...edge.kill('edge').poll(2_000), names(2_005, 'S', 'HIDDEN')];
    expect(named(silentEdge, 2_100)).toBeUndefined();
  });

  it('belongs to the account that listed it, even if no server has a stream in that account', () => {
    const empty = aCluster().withServers('n1', 'n2');
    const model = modelOf([...empty.kill('n2').poll(0), access('prefix'), names(10, 'HIDDEN')], 100);
    expect(streamIn(model, 'HIDDEN')).toMatchObject({ source: 'named', account: 'APP' });
  });

  it('switches to the reported data as soon as a server reports it', () => {
    const replay = new Replay();
    replay.then(100, dead.poll(0), [names(10, 'S', 'HIDDEN')]);
    const back = three.withStream('HIDDEN', ['n3']);
    replay.then(2_100, back.poll(2_000));
    expect(replay.stream('HIDDEN')).toMatchObject({ source: 'reported', health: 'healthy' });
    replay.then(4_100, back.kill('n3').poll(4_000));
    expect(replay.stream('HIDDEN')).toMatchObject({ source: 'remembered', replicas: [{ server: 'n3' }] });
  });
});

describe('a name list for an account that exists in two domains', () => {
  const both = aCluster()
    .withServer('h1', { domain: 'hub' })
    .withServer('h2', { domain: 'hub' })
    .withServer('e1', { domain: 'EDGE' })
    .withServer('e2', { domain: 'EDGE' })
    .withStream('AT_HUB', ['h1', 'h2'])
    .withStream('AT_EDGE', ['e1', 'e2']);
  const reported = (domain: string, ...list: readonly string[]) => [
    { ...names(10, ...list), domain: domainName(domain) } as Observation,
  ];

  it('applies to its own domain, however the domain names sort', () => {
    const model = modelOf([...both.kill('h2').poll(0), ...reported('hub', 'AT_HUB', 'HIDDEN')], 100);
    expect(streamIn(model, 'HIDDEN', 'hub')).toMatchObject({ source: 'named', health: 'unreachable' });
    expect(streamIn(model, 'HIDDEN', 'EDGE')).toBeUndefined();
  });

  it("does not remove the other domain's streams by omitting them", () => {
    const replay = new Replay();
    replay.then(100, both.poll(0));
    const dead = both.kill('e1', 'e2').poll(2_000);
    const list = { ...names(2_050, 'AT_HUB'), domain: domainName('hub') } as Observation;
    replay.then(2_100, dead, [list]);
    expect(replay.stream('AT_EDGE', 'EDGE')).toMatchObject({ health: 'unreachable' });
  });

  it('is attributed to the unnamed domain when it specifies none', () => {
    const nameless = both.withServer('n1').withStream('S', ['n1']);
    const model = modelOf([...nameless.poll(0), names(50, 'S', 'NEW')], 100);
    expect(streamIn(model, 'NEW')).toMatchObject({ source: 'named' });
  });
});

describe('the servers of a model', () => {
  const server = (observations: readonly Observation[], name: string, ms = 100) =>
    modelOf(observations, ms).servers.get(serverName(name));

  it("have only a name, taken from other servers' reports, if they never responded", () => {
    expect(server(three.kill('n3').poll(0), 'n3')).toMatchObject({
      id: null,
      version: null,
      load: null,
      totals: null,
      started: null,
      messageRate: null,
      lastSeen: null,
      leads: null,
      mark: 'unknown',
      metaRole: 'member',
    });
  });

  it('have no meta role while there is no meta leader', () => {
    expect(server(three.withMetaLeader(null).poll(0), 'n1')).toMatchObject({ metaRole: 'unknown', mark: 'ok' });
  });

  it('without JetStream are not peers and raise no warning', () => {
    const edge = three.withServer('edge', { jetstream: false });
    expect(server(edge.poll(0), 'edge')).toMatchObject({ metaRole: 'notMember', jetstream: false, mark: 'ok' });
  });

  it('raise a warning when JetStream was disabled', () => {
    const off = three.poll(0).map((observation): Observation => {
      if (observation.kind !== 'placement' || observation.reply.server.name !== 'n3') return observation;
      const { reply } = observation;
      return { ...observation, reply: { ...reply, meta: null, totals: { ...reply.totals, disabled: true } } };
    });
    expect(server(off, 'n3')).toMatchObject({ mark: 'warn', totals: { disabled: true } });
  });

  const received = (ms: number, receivedMessages: number, clientMessages: number | null = null): Observation => {
    const observation = three.statszOf('n1', ms);
    if (observation.kind !== 'statsz') throw new Error('no STATSZ');
    const { reply } = observation;
    return { ...observation, reply: { ...reply, load: { ...reply.load, receivedMessages, clientMessages } } };
  };
  const rate = (...observations: readonly Observation[]) => server(observations, 'n1')?.messageRate;

  it('have a rate only from two broadcasts by the same process, and none if the counter decreased', () => {
    expect(rate(received(0, 100), received(2_000, 400))).toEqual({ all: 150, clients: null });
    expect(rate(received(2_000, 400))).toBeNull();
    expect(rate(received(0, 400), received(2_000, 100))).toBeNull();
    expect(rate(received(0, 100), received(2_000, 100))).toEqual({ all: 0, clients: null });
  });

  it('separate client messages from route messages if their version counts them separately', () => {
    expect(rate(received(0, 100, 7), received(2_000, 400, 9))).toEqual({ all: 150, clients: 1 });
  });

  it('that went down lead nothing and keep their replicas', () => {
    const cluster = three.withStream('T', ['n3']);
    const left = server([...cluster.poll(0), ...cluster.kill('n3').poll(2_000)], 'n3', 2_100);
    expect(left).toMatchObject({
      leads: null,
      replicaCount: 2,
      singleReplicaCount: 1,
      load: { connections: 3 },
      loadAt: at(10),
    });
  });
});

describe('the polls of a model', () => {
  const rounds = (observations: readonly Observation[], ms = 100) => modelOf(observations, ms).rounds;

  it('are the latest for each request and list the servers that did not respond', () => {
    const polled = rounds([...three.poll(0), ...three.kill('n2').poll(2_000)], 2_100);
    expect(polled.get('liveness')).toMatchObject({
      endedAt: at(2_005),
      expected: 3,
      answered: ['n1', 'n3'],
      unresponsive: ['n2'],
    });
    expect([...polled.keys()]).toEqual([...polled.keys()].sort());
  });

  it('say nothing about any server when interrupted', () => {
    const cut = rounds([...three.poll(0), ...three.liveness(2_000, { answered: [], interrupted: true })], 2_100);
    expect(cut.get('liveness')).toMatchObject({ interrupted: true, unresponsive: [], answered: [] });
  });

  it('keep a late server late when interrupted', () => {
    const killed = three.kill('n2');
    const before = [...three.poll(0), ...killed.nextPoll(2_000)];
    const cut = rounds([...before, ...killed.liveness(4_000, { answered: [], interrupted: true })], 4_100);
    expect(cut.get('liveness')).toMatchObject({ interrupted: true, late: ['n2'], unresponsive: [] });
  });

  it('list responses that could not be decoded', () => {
    const undecodable = [{ what: 'JSZ', reason: 'data: not an object', server: serverName('n2') }];
    expect(rounds([...three.poll(0), ...three.liveness(2_000, { undecodable })], 2_100).get('liveness')).toMatchObject({
      undecodable,
    });
  });
});
