import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { fakeTransport, type ReplyFilter } from '#testing/fakes/fake-transport.ts';
import { replay } from '#testing/replay-recording.ts';
import { electMetaLeader, electStreamLeader } from '#testing/scripted-server/answer.ts';
import {
  addStream,
  generateCluster,
  nodeOf,
  type ClusterShape,
  type ScriptedCluster,
} from '#testing/scripted-server/cluster.ts';
import { serverInfo, statsz } from '#testing/scripted-server/replies.ts';
import { Collector } from './collector.ts';
import { IntakeRecording } from './intake/recording.ts';
import { nothingShown } from './polls/stream-source.ts';

async function running(
  shape: Partial<ClusterShape> = {},
  before: (cluster: ScriptedCluster) => void = () => undefined,
  filter?: ReplyFilter,
) {
  const clock = fakeClock();
  const cluster = generateCluster({
    servers: 5,
    streams: 20,
    accounts: ['APP', 'ORDERS'],
    r3Share: 0.5,
    now: () => clock.now(),
    ...shape,
  });
  before(cluster);
  const transport = fakeTransport(cluster, clock, filter);
  const recording = new IntakeRecording();
  const seen: { readonly observation: Observation; readonly urgent: boolean }[] = [];
  const missing: string[] = [];
  const collector = new Collector({
    facts: emptyFacts,
    transport,
    clock,
    recording,
    accountPrefix: '{account}.$JS.API',
    sink: (observations, urgent) => observations.forEach((observation) => seen.push({ observation, urgent })),
    onMissing: (what) => missing.push(what),
    onError: (error) => {
      throw error;
    },
  });
  const starting = collector.start();
  await clock.advance(200);
  expect(await starting).toMatchObject({ ok: true });
  const since = (from: number) => transport.requests.slice(from);
  return { clock, cluster, transport, recording, collector, seen, since };
}

type Requests = Awaited<ReturnType<typeof running>>['transport']['requests'];

const named = (requests: Requests, what: string) => requests.filter(({ subject }) => subject.endsWith(what));
const whole = (requests: Requests) => named(requests, 'PING.JSZ').filter(({ body }) => body.includes('"streams":true'));
const summaries = (requests: Requests) => named(requests, 'PING.JSZ').filter(({ body }) => body === '');
const accounts = (requests: Requests) => requests.filter(({ subject }) => subject.startsWith('$SYS.REQ.ACCOUNT.'));

describe('polling a small cluster', () => {
  it('polls liveness every 2 s, totals every 5 s, placement every 5 s and configuration every 15 s', async () => {
    const { clock, transport, since } = await running();
    await clock.advance(10_000);
    const from = transport.requests.length;
    await clock.advance(60_000);
    const minute = since(from);
    expect(named(minute, 'PING.IDZ')).toHaveLength(30);
    expect(summaries(minute)).toHaveLength(12);
    expect(whole(minute).filter(({ body }) => !body.includes('config'))).toHaveLength(12);
    expect(whole(minute).filter(({ body }) => body.includes('config'))).toHaveLength(4);
  });

  it('polls server health every 30 s, and every 5 s while a server reports unhealthy', async () => {
    const { clock, cluster, transport, since } = await running();
    const asked = async (ms: number) => {
      const from = transport.requests.length;
      await clock.advance(ms);
      return named(since(from), 'PING.HEALTHZ');
    };
    await clock.advance(1_000);
    expect(await asked(60_000)).toEqual([expect.objectContaining({ body: '{"details":true}' }), expect.anything()]);
    nodeOf(cluster, 'n2').unwell = [{ type: 'JETSTREAM', error: 'JetStream is not current with the meta leader' }];
    await clock.advance(30_000);
    expect(await asked(20_000)).toHaveLength(4);
    nodeOf(cluster, 'n2').unwell = [];
    await clock.advance(5_000);
    expect(await asked(30_000)).toHaveLength(1);
  });

  it('polls health at least every 20 s while a responding server leaves that request unanswered', async () => {
    const isFromN2 = (json: unknown) => (json as { server: { name: string } }).server.name === 'n2';
    const { clock, transport, since } = await running({}, undefined, (subject, json) =>
      subject.endsWith('HEALTHZ') && isFromN2(json) ? null : json,
    );
    await clock.advance(60_000);
    const from = transport.requests.length;
    await clock.advance(120_000);
    expect(named(since(from), 'PING.HEALTHZ')).toHaveLength(6);
  });

  it('polls health immediately after a server joins or leaves, and never while that has side effects on any server', async () => {
    const { clock, cluster, transport } = await running();
    await clock.advance(1_000);
    const before = named(transport.requests, 'PING.HEALTHZ').length;
    nodeOf(cluster, 'n5').up = false;
    await clock.advance(4_000);
    expect(named(transport.requests, 'PING.HEALTHZ').length).toBe(before + 1);
    const old = await running({ version: '2.11.4' });
    await old.clock.advance(60_000);
    expect(named(old.transport.requests, 'PING.HEALTHZ')).toEqual([]);
  });

  it('requests the offline reason only for streams that are known by name alone', async () => {
    const why = 'unsupported - required API level: 4, current API level: 2';
    const { clock, transport, seen } = await running({}, (cluster) => {
      cluster.imports.add('APP');
      addStream(cluster, 'APP', 'NEWER', []).offline = why;
    });
    await clock.advance(10_000);
    const asked = transport.requests.filter(({ subject }) => subject.includes('STREAM.INFO'));
    expect(new Set(asked.map(({ subject }) => subject))).toEqual(new Set(['APP.$JS.API.STREAM.INFO.NEWER']));
    const reported = seen.flatMap(({ observation: one }) => (one.kind === 'offline' ? [...one.reasons] : []));
    expect(reported).toContainEqual(['NEWER', why]);
  });

  it('requests compression only for large replies', async () => {
    const { clock, transport } = await running();
    await clock.advance(20_000);
    expect(whole(transport.requests).every(({ gzip }) => gzip)).toBe(true);
    expect(named(transport.requests, 'PING.IDZ').some(({ gzip }) => gzip)).toBe(false);
  });

  it('never requests leaders only or a subset of the accounts', async () => {
    const { clock, transport, collector } = await running();
    collector.setDetails({ ...nothingShown, accounts: new Set([accountId('APP')]) });
    await clock.advance(120_000);
    const bodies = transport.requests.map(({ body }) => body).join();
    expect(bodies).not.toMatch(/leader_only|"offset"/);
  });

  it('keeps at most one heavy request in flight', async () => {
    const { clock, transport, collector } = await running();
    transport.heavyMs = 900;
    collector.setDetails({ ...nothingShown, accounts: new Set([accountId('APP'), accountId('ORDERS')]) });
    await clock.advance(120_000);
    expect(transport.peakHeavy()).toBe(1);
  });

  it('slows down a poll that takes more than a fifth of its period', async () => {
    const { clock, transport, since } = await running();
    transport.heavyMs = 2000;
    await clock.advance(30_000);
    const from = transport.requests.length;
    await clock.advance(60_000);
    const placements = whole(since(from)).filter(({ body }) => !body.includes('config'));
    expect(placements.length).toBeLessThanOrEqual(7);
    expect(placements.length).toBeGreaterThanOrEqual(5);
  });

  it('keeps polling liveness every 2 s while a server is not responding, because waiting is not load', async () => {
    const { clock, cluster, transport, since } = await running();
    nodeOf(cluster, 'n5').up = false;
    await clock.advance(10_000);
    const from = transport.requests.length;
    await clock.advance(20_000);
    expect(named(since(from), 'PING.IDZ')).toHaveLength(10);
  });

  it('keeps polling placement every 5 s after a server freezes mid-poll', async () => {
    const { clock, cluster, transport, since } = await running();
    await clock.advance(10_000);
    nodeOf(cluster, 'n5').up = false;
    const from = transport.requests.length;
    await clock.advance(30_000);
    const asked = whole(since(from)).map(({ at }) => at);
    const pauses = asked.map((at, index) => at - (asked[index - 1] ?? at));
    expect(Math.max(...pauses)).toBeLessThanOrEqual(5000);
    expect(asked.length).toBeGreaterThanOrEqual(6);
  });

  it('polls the details of a watched account every 2 s until the watch ends', async () => {
    const { clock, transport, collector, since } = await running();
    collector.setDetails({ ...nothingShown, accounts: new Set([accountId('APP')]) });
    await clock.advance(10_000);
    const details = accounts(transport.requests);
    expect(details.length).toBeGreaterThanOrEqual(5);
    expect(details.every(({ subject, body }) => subject.includes('.APP.') && body.includes('consumer'))).toBe(true);
    collector.setDetails({ ...nothingShown, accounts: new Set() });
    await clock.advance(3000);
    const from = transport.requests.length;
    await clock.advance(10_000);
    expect(accounts(since(from))).toEqual([]);
  });

  it('polls only liveness and a slow summary while the page is hidden', async () => {
    const { clock, transport, collector, since } = await running();
    collector.setVisible(false);
    await clock.advance(70_000);
    const from = transport.requests.length;
    await clock.advance(60_000);
    const minute = since(from);
    expect(named(minute, 'PING.IDZ')).toHaveLength(30);
    expect(summaries(minute).length).toBeLessThanOrEqual(2);
    expect(minute.length).toBe(named(minute, 'PING.IDZ').length + summaries(minute).length);
    collector.setVisible(true);
    await clock.advance(100);
    expect(whole(since(from)).length).toBeGreaterThan(0);
  });

  it('polls placement on a new connection even while hidden, because the streams identify the cluster', async () => {
    const { clock, transport, collector, since } = await running();
    collector.setVisible(false);
    await clock.advance(70_000);
    const from = transport.requests.length;
    transport.setState('reconnecting');
    transport.setState('live');
    await clock.advance(70_000);
    const asked = whole(since(from)).length;
    expect(asked).toBeGreaterThan(1);
    await clock.advance(60_000);
    expect(whole(since(from))).toHaveLength(asked);
  });

  it('polls placement for a few minutes after a server has returned, even while hidden', async () => {
    const { clock, cluster, transport, collector, since } = await running();
    const pollsWithin = async (ms: number) => {
      const from = transport.requests.length;
      await clock.advance(ms);
      return whole(since(from)).length;
    };
    collector.setVisible(false);
    nodeOf(cluster, 'n5').up = false;
    await clock.advance(70_000);
    nodeOf(cluster, 'n5').up = true;
    await clock.advance(120_000);
    expect(await pollsWithin(20_000)).toBeGreaterThan(1);
    await clock.advance(180_000);
    expect(await pollsWithin(20_000)).toBe(0);
  });
});

describe('polling a large cluster', () => {
  it('polls account by account, as often as the budget allows', async () => {
    const names = Array.from({ length: 20 }, (_, i) => `A${i}`);
    const { clock, transport, since } = await running({ streams: 5000, accounts: names, r3Share: 0.02 });
    await clock.advance(40_000);
    const from = transport.requests.length;
    await clock.advance(30_000);
    expect(whole(transport.requests)).toEqual([]);
    const rounds = accounts(since(from)).filter(({ body }) => !body.includes('config'));
    expect(rounds).toHaveLength(6 * 20);
    expect(new Set(rounds.map(({ subject }) => subject)).size).toBe(20);
  });

  it('polls many small accounts concurrently, up to the size limit of a request for all streams', async () => {
    const names = Array.from({ length: 100 }, (_, i) => `A${i}`);
    const { clock, transport } = await running({ streams: 1100, accounts: names, r3Share: 1 });
    await clock.advance(100);
    const asked = accounts(transport.requests).filter(({ body }) => !body.includes('config'));
    expect(new Set(asked.map(({ subject }) => subject)).size).toBe(100);
    expect(transport.peakHeavy()).toBeLessThanOrEqual(90);
  });

  it('also reads an account whose name is not valid in a subject', async () => {
    const { clock, seen } = await running({ streams: 5000, accounts: ['My team', 'a.b', 'PLAIN'] });
    await clock.advance(5_000);
    const read = seen.flatMap(({ observation }) =>
      observation.kind === 'accountPlacement' ? [observation.account.id] : [],
    );
    expect(new Set(read)).toEqual(new Set(['My team', 'a.b', 'PLAIN']));
  });
});

describe('liveness', () => {
  it('ends a poll as soon as all servers respond, or after 0.8 s if one does not', async () => {
    const { clock, cluster, seen } = await running();
    await clock.advance(4000);
    nodeOf(cluster, 'n4').up = false;
    await clock.advance(4000);
    const rounds = seen.flatMap(({ observation }) =>
      observation.kind === 'round' && observation.round.request === 'liveness' ? [observation.round] : [],
    );
    expect(rounds[0]!.endedAt - rounds[0]!.startedAt).toBe(0);
    expect(rounds.at(-1)!.endedAt - rounds.at(-1)!.startedAt).toBe(800);
    expect(rounds.at(-1)!.answered).not.toContain('n4');
    expect(rounds.at(-1)!.interrupted).toBe(false);
  });

  it('reports a crash to the model urgently within 3 s and polls the other servers within 5 s', async () => {
    const { clock, cluster, seen, transport, since } = await running();
    await clock.advance(10_000);
    const news = seen.length;
    nodeOf(cluster, 'n4').up = false;
    await clock.advance(3010);
    const reported = seen
      .slice(news)
      .find(
        ({ observation }) => observation.kind === 'round' && !observation.round.answered.some((name) => name === 'n4'),
      );
    expect(reported?.urgent).toBe(true);
    const from = transport.requests.length;
    await clock.advance(1990);
    expect(whole(since(from)).length + summaries(since(from)).length).toBeGreaterThanOrEqual(2);
  });

  it('refreshes the meta group after every poll while a new server is joining, for a limited time', async () => {
    const { clock, cluster, transport, since } = await running();
    await clock.advance(20_000);
    const added = { ...nodeOf(cluster, 'n5'), name: 'n6', id: 'NEW' };
    cluster.nodes.set('n6', added);
    transport.emit({ subject: '$SYS.SERVER.NEW.STATSZ', json: statsz(cluster, added) });
    const from = transport.requests.length;
    await clock.advance(20_000);
    // One every 5 s, plus three extra.
    expect(summaries(since(from))).toHaveLength(4 + 3);
    const later = transport.requests.length;
    await clock.advance(20_000);
    expect(summaries(since(later))).toHaveLength(4);
  });

  it('polls all servers for their load when one stops broadcasting it, as in lame duck mode', async () => {
    const { clock, cluster, transport, since } = await running();
    const broadcast = (unresponsive: string) => {
      for (const node of cluster.nodes.values())
        if (node.name !== unresponsive)
          transport.emit({ subject: `$SYS.SERVER.${node.id}.STATSZ`, json: statsz(cluster, node) });
    };
    const minute = async (unresponsive: string) => {
      const from = transport.requests.length;
      for (let seconds = 0; seconds < 60; seconds += 10) {
        broadcast(unresponsive);
        await clock.advance(10_000);
      }
      return named(since(from), 'PING.STATSZ').length;
    };
    expect(await minute('nobody')).toBe(0);
    const asked = await minute('n3');
    expect(asked).toBeGreaterThanOrEqual(2);
    expect(asked).toBeLessThanOrEqual(4);
  });

  it('marks the connection stale after one poll without replies and tries another server after two', async () => {
    const { clock, collector, transport } = await running();
    await clock.advance(5000);
    transport.silent = true;
    await clock.advance(3010);
    expect(collector.linkState).toBe('stale');
    await clock.advance(1010);
    expect(transport.redials()).toBe(1);
    transport.silent = false;
    await clock.advance(3000);
    expect(collector.linkState).toBe('live');
  });

  it('draws no conclusions about individual servers from a poll without replies', async () => {
    const { clock, seen, transport } = await running();
    await clock.advance(5000);
    const from = seen.length;
    transport.silent = true;
    await clock.advance(4000);
    const rounds = seen
      .slice(from)
      .flatMap(({ observation }) => (observation.kind === 'round' ? [observation.round] : []));
    expect(rounds.length).toBeGreaterThan(0);
    expect(rounds.filter(({ answered }) => answered.length === 0).every(({ interrupted }) => interrupted)).toBe(true);
  });

  it('falls back to STATSZ on servers without IDZ', async () => {
    const { clock, transport } = await running({ version: '2.9.10' });
    await clock.advance(10_000);
    expect(named(transport.requests, 'PING.IDZ')).toEqual([]);
    expect(named(transport.requests, 'PING.STATSZ').length).toBeGreaterThan(4);
  });

  it('polls everything immediately after a clock jump', async () => {
    const { clock, collector, transport, since } = await running();
    await clock.advance(5000);
    const from = transport.requests.length;
    collector.wake();
    expect(collector.linkState).toBe('stale');
    await clock.advance(50);
    expect(collector.linkState).toBe('live');
    expect(named(since(from), 'PING.IDZ')).toHaveLength(1);
    expect(summaries(since(from))).toHaveLength(1);
    expect(whole(since(from)).length).toBeGreaterThanOrEqual(1);
  });
});

describe('events', () => {
  it('trigger one immediate refresh of the meta group', async () => {
    const { clock, cluster, transport, seen, since } = await running();
    await clock.advance(9000);
    const from = transport.requests.length;
    electMetaLeader(cluster, 'n3', transport.emit);
    await clock.advance(1);
    expect(summaries(since(from))).toHaveLength(1);
    const summary = seen.findLast(({ observation }) => observation.kind === 'summary');
    expect(summary).toMatchObject({ urgent: true, observation: { reply: { meta: { leader: 'n3' } } } });
  });

  it('for a meta leader election are not delayed by a refresh sent before the election', async () => {
    const { clock, cluster, transport, seen } = await running();
    const node = nodeOf(cluster, 'n2');
    transport.emit({ subject: `$SYS.SERVER.${node.id}.SHUTDOWN`, json: serverInfo(cluster, node) });
    await clock.advance(50);
    electMetaLeader(cluster, 'n3', transport.emit);
    await clock.advance(1);
    const summary = seen.findLast(({ observation }) => observation.kind === 'summary');
    expect(summary).toMatchObject({ urgent: true, observation: { reply: { meta: { leader: 'n3' } } } });
  });

  it('for a meta leader that is slow to confirm trigger quick retries with backoff', async () => {
    const { clock, cluster, transport, seen, since } = await running();
    await clock.advance(8000);
    const from = transport.requests.length;
    electMetaLeader(cluster, 'n3', (event) => {
      cluster.metaLeader = null;
      transport.emit(event);
    });
    for (let ms = 0; ms < 60; ms += 5) await clock.advance(5);
    expect(summaries(since(from)).length).toBeGreaterThanOrEqual(3);
    cluster.metaLeader = 'n3';
    for (let ms = 0; ms < 60; ms += 5) await clock.advance(5);
    const summary = seen.findLast(({ observation }) => observation.kind === 'summary');
    expect(summary).toMatchObject({ urgent: true, observation: { reply: { meta: { leader: 'n3' } } } });
    const asked = summaries(since(from)).length;
    await clock.advance(800);
    expect(summaries(since(from))).toHaveLength(asked);
  });

  it('for a meta leader that never confirms eventually fall back to regular polling', async () => {
    const { clock, cluster, transport, since } = await running();
    await clock.advance(5001);
    electMetaLeader(cluster, 'n3', (event) => {
      cluster.metaLeader = null;
      transport.emit(event);
    });
    for (let ms = 0; ms < 2000; ms += 5) await clock.advance(5);
    const from = transport.requests.length;
    await clock.advance(10_000);
    expect(summaries(since(from))).toHaveLength(2);
  });

  it("trigger one refresh of the stream's account", async () => {
    const { clock, cluster, transport, since } = await running();
    await clock.advance(9000);
    const from = transport.requests.length;
    const [key, stream] = [...cluster.streams].find(([, { copies: replicas }]) => replicas.length === 3)!;
    electStreamLeader(cluster, key, stream.copies[1]!, transport.emit);
    await clock.advance(1);
    expect(accounts(since(from)).map(({ subject }) => subject)).toEqual([`$SYS.REQ.ACCOUNT.${stream.account}.JSZ`]);
  });

  it('in a burst trigger at most four refreshes per second', async () => {
    const { clock, cluster, transport, since } = await running();
    await clock.advance(9000);
    const from = transport.requests.length;
    const keys = [...cluster.streams].filter(([, { copies: replicas }]) => replicas.length === 3);
    for (let i = 0; i < 50; i += 1) {
      const [key, stream] = keys[i % keys.length]!;
      electStreamLeader(cluster, key, stream.copies[i % 3]!, transport.emit);
      await clock.advance(20);
    }
    const refreshes = new Set(accounts(since(from)).map(({ at }) => Math.floor(at / 10)));
    expect(refreshes.size).toBeLessThanOrEqual(5);
    expect(refreshes.size).toBeGreaterThanOrEqual(4);
  });

  it('that come faster than the replies trigger one refresh at a time', async () => {
    const { clock, cluster, transport, since } = await running();
    await clock.advance(9000);
    transport.heavyMs = 1000;
    const from = transport.requests.length;
    const [key, stream] = [...cluster.streams].find(([, { copies }]) => copies.length === 3)!;
    for (let i = 0; i < 100; i += 1) {
      electStreamLeader(cluster, key, stream.copies[i % 3]!, transport.emit);
      await clock.advance(100);
    }
    expect(accounts(since(from)).length).toBeLessThanOrEqual(11);
    expect(accounts(since(from)).length).toBeGreaterThanOrEqual(9);
  });

  it('for a graceful shutdown reach the model urgently', async () => {
    const { clock, cluster, transport, seen } = await running();
    const node = nodeOf(cluster, 'n2');
    transport.emit({ subject: `$SYS.SERVER.${node.id}.SHUTDOWN`, json: serverInfo(cluster, node) });
    await clock.advance(1);
    expect(seen.find(({ observation }) => observation.kind === 'departure')).toMatchObject({
      urgent: true,
      observation: { how: 'shutdown', server: { name: 'n2' } },
    });
  });

  it('with load statistics are not urgent', async () => {
    const { cluster, transport, seen } = await running();
    const node = nodeOf(cluster, 'n2');
    transport.emit({ subject: `$SYS.SERVER.${node.id}.STATSZ`, json: statsz(cluster, node) });
    expect(seen.at(-1)).toMatchObject({ urgent: false, observation: { kind: 'statsz' } });
  });
});

describe('account access', () => {
  it('is probed once, and stream names are requested for accessible accounts', async () => {
    const { clock, seen } = await running({ imports: ['APP'] });
    await clock.advance(5000);
    const found = seen.flatMap(({ observation }) => (observation.kind === 'access' ? [observation] : []));
    expect(found.map(({ account, access }) => [account, access])).toEqual([
      ['APP', 'prefix'],
      ['ORDERS', 'none'],
    ]);
    const names = seen.flatMap(({ observation }) => (observation.kind === 'names' ? [observation] : []));
    expect(names[0]).toMatchObject({ account: 'APP', domain: '' });
    expect(names[0]!.names).toHaveLength(10);
  });

  it('probed without a meta leader is completed as soon as one is elected, not a minute later', async () => {
    const started = await running({ imports: ['APP'] }, (cluster) => (cluster.metaLeader = null));
    const { clock, cluster, transport, collector } = started;
    await clock.advance(3000);
    const app = accountId('APP');
    expect(collector.apiRoute(app, domainName(''))).toBeNull();
    electMetaLeader(cluster, 'n2', (event) => transport.emit(event));
    await clock.advance(1000);
    expect(collector.apiRoute(app, domainName(''))?.prefix).toEqual(['APP', '$JS', 'API']);
  });

  it('is probed again within seconds after no response, even without an election event', async () => {
    const { clock, cluster, collector } = await running({ imports: ['APP'] }, (made) => (made.metaLeader = null));
    await clock.advance(3000);
    cluster.metaLeader = 'n2';
    await clock.advance(12_000);
    expect(collector.apiRoute(accountId('APP'), domainName(''))?.prefix).toEqual(['APP', '$JS', 'API']);
  });

  it('reads every page of stream names', async () => {
    const { clock, seen } = await running({ imports: ['APP'], accounts: ['APP'], streams: 2500, r3Share: 0 });
    await clock.advance(5000);
    const names = seen.flatMap(({ observation }) => (observation.kind === 'names' ? [observation] : []));
    expect(names[0]!.names).toHaveLength(2500);
  });
});

describe('the recording', () => {
  it('replays to the same model and contains no credentials', async () => {
    const { clock, cluster, recording, seen, collector } = await running({ imports: ['APP'] });
    await clock.advance(7000);
    nodeOf(cluster, 'n5').up = false;
    await clock.advance(10_000);
    collector.stop();
    const lines = recording.export();
    const again: Observation[] = [];
    expect(replay(lines, (observations) => again.push(...observations))).toBe(0);
    const live = modelOf(seen.map(({ observation }) => observation));
    const replayed = modelOf(again);
    expect(replayed).toEqual(live);
    expect(replayed.streams.size).toBe(20);
    expect(replayed.streams.get(streamKey(domainName(''), accountId('APP'), streamName('stream-00000')))).toBeDefined();
    expect(lines).not.toMatch(/password|"user"/);

    function modelOf(observations: readonly Observation[]) {
      const facts = observations.reduce(observe, emptyFacts());
      return assemble(facts, emptyInventory(), null, clock.now());
    }
  });

  it('skips invalid lines', () => {
    expect(replay('nonsense\n{"kind":"reply","at":1}\n{"kind":"boom","at":1}\n', () => undefined)).toBe(3);
  });

  it('drops the oldest entries when it exceeds its size limit', () => {
    const recording = new IntakeRecording();
    const payload = new Uint8Array(1024 * 1024).fill(65);
    for (let at = 0; at < 20; at += 1) {
      recording.add({ kind: 'event', at: at as never, subject: `s${at}`, payload });
    }
    const lines = recording.export().trimEnd().split('\n');
    expect(lines).toHaveLength(15);
    expect(lines.at(-1)).toContain('"s19"');
  });

  it('releases dropped entries to the garbage collector', async () => {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc') as () => void;
    const recording = new IntakeRecording();
    const payloads = Array.from({ length: 24 }, (_, at) => {
      const payload = new Uint8Array(1024 * 1024);
      recording.add({ kind: 'event', at: at as never, subject: `s${at}`, payload });
      return new WeakRef(payload);
    });
    // The target of a WeakRef stays alive until the current event loop turn ends.
    await nextTurn();
    collectGarbage();
    expect(payloads.filter((payload) => payload.deref() !== undefined)).toHaveLength(15);
    expect(recording.export().split('\n')).toHaveLength(16);
  });
});
