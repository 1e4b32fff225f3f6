import { describe, expect, it } from 'vitest';
import { maxEntries } from '#domain/actions/audit/activity.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import type { Advisory, AssetEvent, Observation } from '#domain/replies/observation.ts';
import { aCluster, at } from '#testing/builders.ts';
import { aRun } from '#testing/evacuate.ts';
import { Replay } from '#testing/replay.ts';
import { Activity } from './activity.ts';

const asset = (stream: string, consumer: string | null = null) => ({
  time: null,
  account: accountId('APP'),
  stream: streamName(stream),
  consumer: consumer === null ? null : consumerName(consumer),
});
const seen = (ms: number, advisory: Advisory): Observation => ({ kind: 'advisory', at: at(ms), advisory });
const lost = (ms: number, stream: string, consumer: string | null = null) =>
  seen(ms, { kind: 'quorumLost', id: `l${String(ms)} ${stream}`, ...asset(stream, consumer) });
const elected = (ms: number, stream: string, consumer: string, leader: string) =>
  seen(ms, { kind: 'leaderElected', id: `e${String(ms)}`, ...asset(stream, consumer), leader: serverName(leader) });

function after(...observations: readonly Observation[]) {
  const activity = new Activity();
  for (const observation of observations) activity.observe(observation);
  return [...activity.rows.values()];
}

describe('a group that lost quorum', () => {
  it('has one entry for repeated advisories, with a count and the first and last time', () => {
    const rows = after(lost(0, 'S'), lost(3, 'S'), lost(20_000, 'S'), lost(40_000, 'S'));
    expect(rows).toMatchObject([{ kind: 'quorumLost', subject: 'APP/S', times: 4, since: at(0), at: at(40_000) }]);
  });

  it('has an entry even if an advisory of another account had the same id', () => {
    const from = (account: string) =>
      seen(0, { kind: 'quorumLost', id: 'x', ...asset('S'), account: accountId(account) });
    expect(after(from('OTHER'), from('APP'), from('APP'))).toMatchObject([
      { times: 1 },
      { subject: 'APP/S', times: 1 },
    ]);
  });

  it('has an entry separate from that of its namesake in another domain', () => {
    const domain = domainName('edge');
    expect(after(lost(0, 'S'), seen(1, { kind: 'quorumLost', id: 'edge', ...asset('S'), domain }))).toHaveLength(2);
  });

  it('has an entry separate from those of other groups, most recent last', () => {
    const rows = after(lost(0, 'A'), lost(1, 'B'), lost(2, 'A', 'c'), lost(20_000, 'A'), lost(20_001, 'A'));
    expect(rows.map(({ subject, times }) => `${subject} ${String(times)}`)).toEqual([
      'APP/B 1',
      'APP/A/c 1',
      'APP/A 3',
    ]);
  });

  it('gets a new entry if it elected a leader in between', () => {
    const rows = after(lost(0, 'S', 'c'), elected(10_000, 'S', 'c', 'n1'), lost(30_000, 'S', 'c'));
    expect(rows.map(({ kind, times }) => [kind, times])).toEqual([
      ['quorumLost', 1],
      ['consumerElection', 1],
      ['quorumLost', 1],
    ]);
  });

  it('keeps its entry ID, so that the page updates a row instead of adding one', () => {
    const activity = new Activity();
    activity.observe(lost(0, 'S'));
    const [first] = [...activity.rows.keys()];
    activity.observe(lost(20_000, 'S'));
    expect([...activity.rows.keys()]).toEqual([first]);
  });

  it('counts a duplicate advisory once', () => {
    expect(after(lost(0, 'S'), lost(0, 'S'))).toMatchObject([{ times: 1 }]);
  });
});

describe('a stream, consumer or server event', () => {
  const happened = (ms: number, event: AssetEvent, why: string | null = null) =>
    seen(ms, { kind: 'assetEvent', id: `h${String(ms)}`, ...asset('S', 'c'), event, why });

  it("becomes an entry with the server's reason and a link", () => {
    expect(after(happened(0, 'messageTerminated', 'bad'))).toMatchObject([
      {
        kind: 'messageTerminated',
        subject: 'APP/S/c',
        from: 'bad',
        place: {
          kind: 'consumer',
          consumer: consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('c')),
        },
      },
    ]);
  });

  it('stays one entry when repeated, until the opposite event occurs', () => {
    const events = [happened(0, 'consumerPaused'), happened(1, 'consumerPaused'), happened(2, 'messageNaked')];
    const rows = after(
      ...events,
      happened(3, 'consumerResumed'),
      happened(4, 'messageNaked'),
      happened(5, 'consumerPaused'),
    );
    expect(rows.map(({ kind, times }) => `${kind} ${String(times)}`)).toEqual([
      'consumerPaused 2',
      'consumerResumed 1',
      'messageNaked 2',
      'consumerPaused 1',
    ]);
  });

  it('is also recorded for servers', () => {
    const of = { time: null, server: serverName('n3') };
    const limit = (ms: number) => seen(ms, { kind: 'apiLimitReached', id: `a${String(ms)}`, ...of, dropped: 20 });
    const rescue = seen(9, { kind: 'metaRescue', id: 'r', ...of, votes: { before: 2, now: 1 } });
    expect(after(limit(0), limit(1), rescue)).toMatchObject([
      { kind: 'apiLimitReached', subject: 'n3', times: 2, amount: 40, place: { kind: 'server', server: 'n3' } },
      { kind: 'metaRescue', subject: 'n3', from: '2', to: '1' },
    ]);
  });
});

describe('the timeline', () => {
  it('names the old and new leader of a meta election, even after a period without a leader', () => {
    const three = aCluster().withServers('n1', 'n2', 'n3');
    const activity = new Activity();
    const replay = new Replay();
    const show = (ms: number, ...observations: readonly Observation[]) => {
      const before = replay.model;
      activity.compare(replay.then(ms, observations), before);
    };
    show(100, ...three.poll(0));
    show(2_100, ...three.kill('n1').poll(2_000));
    show(6_100, ...three.kill('n1').withMetaLeader('n3').poll(6_000));
    const elections = [...activity.rows.values()].filter(({ kind }) => kind === 'metaElection');
    expect(elections).toMatchObject([{ from: 'n1', to: 'n3', at: at(6_100), times: 1, since: at(6_100) }]);
  });

  it('lists a restart that was too quick to miss a poll', () => {
    const three = aCluster().withServers('n1', 'n2', 'n3');
    const [activity, replay] = [new Activity(), new Replay()];
    const before = replay.then(100, three.poll(0));
    activity.compare(before, null);
    activity.compare(replay.then(2_100, three.restart('n2', 1_000).poll(2_000)), before);
    expect([...activity.rows.values()]).toMatchObject([
      { kind: 'restart', subject: 'n2', at: at(2_100), to: null, place: { kind: 'server', server: 'n2' } },
    ]);
  });

  it('shows account names where advisories contain keys', () => {
    const activity = new Activity();
    const model = new Replay().then(100, aCluster().withServers('n1').poll(0));
    const [id, named] = [accountId('APP'), { name: 'my shop', access: 'none', streams: 'complete' } as const];
    activity.compare({ ...model, accounts: new Map([[id, { id, ...named }]]) }, null);
    activity.observe(lost(200, 'S'));
    expect([...activity.rows.values()]).toMatchObject([{ subject: 'my shop/S' }]);
  });

  it('keeps the events of servers in a flood of elections', () => {
    const activity = new Activity();
    activity.log.add({ kind: 'shutdown', at: at(0), subject: 'n1' });
    for (let n = 1; n <= 2 * maxEntries; n += 1) activity.observe(elected(n, 'S', `c${String(n)}`, 'n2'));
    const rows = [...activity.rows.values()];
    expect(rows).toHaveLength(maxEntries + 1);
    expect([rows.at(0)?.subject, rows.at(-1)?.subject]).toEqual(['n1', `APP/S/c${String(2 * maxEntries)}`]);
  });

  it('does not count repeats across a time in which Conclave was not running', () => {
    const activity = new Activity();
    activity.log.restore(after(lost(0, 'S')));
    activity.notRunning(at(1), at(50_000));
    activity.observe(lost(60_000, 'S'));
    expect([...activity.rows.values()].map(({ kind }) => kind)).toEqual(['quorumLost', 'notRunning', 'quorumLost']);
  });

  it('keeps only the newest entries', () => {
    const activity = new Activity();
    for (let n = 0; n < maxEntries + 10; n += 1)
      activity.log.add({ kind: 'shutdown', at: at(n), subject: `n${String(n)}` });
    expect(activity.rows.size).toBe(maxEntries);
    expect([...activity.rows.values()].at(0)?.subject).toBe('n10');
  });
});

describe('an evacuation', () => {
  it('is recorded once at the start and once per state change', () => {
    const activity = new Activity();
    const n1 = aRun();
    activity.evacuation(undefined, at(0));
    activity.evacuation(n1, at(1));
    activity.evacuation({ ...n1, stepDowns: 1 }, at(2));
    activity.evacuation({ ...n1, state: { kind: 'paused' } }, at(3));
    activity.evacuation(n1, at(4));
    activity.evacuation({ ...n1, state: { kind: 'ended' } }, at(5));
    activity.evacuation({ ...n1, server: serverName('n2') }, at(6));
    expect([...activity.rows.values()].map(({ kind, subject }) => `${subject} ${kind}`)).toEqual([
      'n1 evacuationBegun',
      'n1 evacuationPaused',
      'n1 evacuationGoesOn',
      'n1 evacuationEnded',
      'n2 evacuationBegun',
    ]);
  });
});

describe('an action', () => {
  const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
  const basis = { leader: serverName('n1'), members: [] };

  it('that resumes a consumer is not called a pause', () => {
    const activity = new Activity();
    const command = { kind: 'consumerPause', consumer: consumerKey(stream, consumerName('C')), until: null } as const;
    activity.action({ command, basis }, { kind: 'notVerified', reason: 'timeout' }, at(0));
    expect([...activity.rows.values()]).toMatchObject([{ action: 'consumerResume' }]);
  });

  it('is listed with its target and outcome, and with both leaders only after a step-down', () => {
    const activity = new Activity();
    const plan = { command: { kind: 'streamDelete', stream }, basis } as const;
    activity.action(plan, { kind: 'notVerified', reason: 'running' }, at(0));
    const result = { kind: 'leads', leader: serverName('n2') } as const;
    activity.action(
      { command: { kind: 'streamStepDown', stream, preferred: null }, basis },
      { kind: 'verified', result, tookMs: 1 },
      at(1),
    );
    expect([...activity.rows.values()]).toMatchObject([
      { kind: 'action', action: 'streamDelete', outcome: 'notVerified', subject: 'APP/S', from: null, to: null },
      { outcome: 'verified', from: 'n1', to: 'n2' },
    ]);
  });
});
