import { describe, expect, it } from 'vitest';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { isOutage } from './incident.ts';
import { advanceIncidents, emptyIncidentLog, incidentsOf, maxIncidents, maxNamedStreams } from './log.ts';
import { resumeIncidents } from './resume.ts';

const replicated = aCluster().withServers('n1', 'n2', 'n3').withStream('THREE', ['n1', 'n2', 'n3']);
const healthy = replicated.withStream('ONE', ['n3']).withStream('ELSEWHERE', ['n1']);

/** One run of Conclave, which polls every 2 s from `start` (ms) on. */
function watching(start = 0) {
  const replay = new Replay();
  const run = {
    log: emptyIncidentLog,
    ms: start,
    see(...observations: readonly Observation[]) {
      run.log = advanceIncidents(run.log, replay.then(run.ms + 100, observations));
      run.ms += 2000;
      return run;
    },
    poll(cluster: TestCluster, times: number) {
      for (let n = 0; n < times; n += 1) run.see(...cluster.nextPoll(run.ms));
      return run;
    },
    disconnectFor(ms: number) {
      const until = run.ms + ms;
      run.see({ kind: 'link', at: at(run.ms), link: 'reconnecting' });
      while (run.ms < until) run.see();
      return run;
    },
    reconnect(cluster: TestCluster) {
      return run.see(live(run.ms), ...cluster.poll(run.ms));
    },
    resume(earlier: { readonly log: typeof emptyIncidentLog }) {
      run.log = resumeIncidents({ ...earlier.log, watchedAt: earlier.log.watchedAt! }, run.log);
      return run;
    },
    incidents: () => incidentsOf(run.log),
  };
  return run;
}

const nameOf = ({ key }: { readonly key: string }) => key.split('\n').at(-1);

describe('an incident', () => {
  it('lasts from the last response until everything is back, and names what it touched', () => {
    const run = watching().poll(healthy, 5).poll(healthy.kill('n3'), 5);
    expect(run.incidents()).toMatchObject([{ begin: { kind: 'seen', at: at(8020) }, end: null }]);
    const [incident, ...others] = run.poll(healthy.restart('n3', 19_000), 3).incidents();
    expect(others).toEqual([]);
    expect(incident).toMatchObject({
      end: { kind: 'seen', at: at(20_100) },
      hasGap: false,
      servers: [{ name: 'n3', announced: false }],
      metas: [],
    });
    expect(incident?.unavailable.named.map(nameOf)).toEqual(['ONE']);
    expect(incident?.degraded.named.map(nameOf)).toEqual(['THREE']);
    expect(isOutage(incident!)).toBe(true);
  });

  it('is no outage while everything stays available', () => {
    const run = watching().poll(replicated, 5).see(replicated.departureOf('n3', 10_000));
    const [incident] = run.incidents();
    expect(incident).toMatchObject({
      begin: { at: at(10_000) },
      servers: [{ announced: true }],
      degraded: { count: 1 },
    });
    expect(isOutage(incident!)).toBe(false);
  });

  it('covers overlapping failures, and keeps the worst of each', () => {
    const run = watching().poll(healthy, 5).poll(healthy.kill('n3'), 3).poll(healthy.kill('n2', 'n3'), 3);
    expect(run.poll(healthy.kill('n2'), 3).poll(healthy, 1).incidents()).toMatchObject([
      {
        end: { at: at(28_100) },
        servers: [{ name: 'n3' }, { name: 'n2' }],
        metas: [{ loss: 'quorum' }],
        unavailable: { count: 2 },
        degraded: { count: 0 },
      },
    ]);
  });

  it('is not one missed poll, nor an election', () => {
    const electing = healthy.withMetaLeader(null).changeStream('THREE', { leader: null });
    const run = watching().poll(healthy, 5).poll(healthy.kill('n3'), 1).poll(healthy, 2).poll(electing, 4);
    expect(run.poll(healthy, 1).incidents()).toEqual([]);
  });

  it('is an election that does not end, and ends when the stream is deleted', () => {
    const run = watching()
      .poll(healthy, 20)
      .poll(healthy.changeStream('THREE', { leader: null }), 15);
    expect(run.incidents()).toMatchObject([
      { begin: { kind: 'seen' }, end: null, servers: [], unavailable: { count: 1 } },
    ]);
    expect(run.poll(healthy.withoutStream('THREE'), 3).incidents()).toMatchObject([{ end: { kind: 'seen' } }]);
  });

  it('ends when the server is removed', () => {
    const dead = aCluster().withServers('n1', 'n2', 'n3').kill('n3');
    const run = watching().poll(dead.restart('n3', 0), 5).poll(dead, 5);
    expect(run.poll(dead.withMembers(['n1', 'n2']), 1).incidents()).toMatchObject([{ end: { at: at(20_100) } }]);
  });

  it('counts all streams and names a few, unavailable ones first', () => {
    const names = Array.from({ length: 20 }, (_, n) => `S${String(n)}`);
    const crowded = names.reduce((cluster, name) => cluster.withStream(name, ['n3']), replicated);
    const [incident] = watching().poll(crowded, 5).poll(crowded.kill('n3'), 3).incidents();
    expect(incident).toMatchObject({ unavailable: { count: 20 }, degraded: { count: 1, named: [] } });
    expect(incident?.unavailable.named).toHaveLength(maxNamedStreams);
  });

  it('is dropped when there are too many', () => {
    const run = watching().poll(healthy, 5);
    for (let n = 0; n <= maxIncidents; n += 1) run.poll(healthy.kill('n3'), 2).poll(healthy, 1);
    expect(run.incidents()).toHaveLength(maxIncidents);
    expect(run.incidents()[0]?.id).toBe(2);
  });
});

describe('while the connection is down', () => {
  it('nothing counts as an incident', () => {
    expect(watching().poll(healthy, 5).disconnectFor(60_000).reconnect(healthy).poll(healthy, 5).incidents()).toEqual(
      [],
    );
  });

  it('a begin is only known to lie between two times', () => {
    const dead = healthy.kill('n3');
    const run = watching().poll(healthy, 5).disconnectFor(60_000).reconnect(dead).poll(dead, 3);
    expect(run.incidents()).toMatchObject([{ begin: { kind: 'unseen', from: at(8020), at: at(70_100) } }]);
  });

  it('and so is an end', () => {
    const run = watching().poll(healthy, 5).poll(healthy.kill('n3'), 5).disconnectFor(60_000);
    expect(run.incidents()).toMatchObject([{ end: null, unseenSince: at(18_100) }]);
    expect(run.reconnect(healthy).poll(healthy, 3).incidents()).toMatchObject([
      { end: { kind: 'unseen', from: at(18_100), at: at(84_100) }, unseenSince: null },
    ]);
  });

  it('for a moment only, because the connected server failed, the begin is its last response', () => {
    const dead = healthy.kill('n3');
    const run = watching().poll(healthy, 5).disconnectFor(0).reconnect(dead).poll(dead, 3);
    expect(run.incidents()).toMatchObject([{ begin: { kind: 'seen', at: at(8020) } }]);
  });
});

describe.each([0, 10])('after a restart, restored after %i polls', (polls) => {
  const dead = healthy.kill('n3');
  const restarted = (earlier: ReturnType<typeof watching>, cluster: TestCluster, start = 100_000) =>
    watching(start).poll(cluster, polls).resume(earlier).poll(cluster, 10);
  const during = () => watching().poll(healthy, 5).poll(dead, 5);

  it('an incident that is over ended in the gap', () => {
    expect(restarted(during(), healthy).incidents()).toMatchObject([{ end: { kind: 'unseen', from: at(18_100) } }]);
  });

  it('an incident that goes on stays one, with a gap', () => {
    expect(restarted(during(), dead).poll(healthy, 1).incidents()).toMatchObject([
      { begin: { kind: 'seen', at: at(8020) }, end: { kind: 'seen' }, hasGap: true, unavailable: { count: 1 } },
    ]);
  });

  it('a new incident began in the gap', () => {
    expect(restarted(during().poll(healthy, 1), dead).incidents()).toMatchObject([
      { id: 1, end: { kind: 'seen' } },
      { id: 2, begin: { kind: 'unseen', from: at(20_100) }, end: null },
    ]);
  });
});

it('incidents that ended before the earlier ones were restored come after them', () => {
  const once = (start: number) => watching(start).poll(healthy, 5).poll(healthy.kill('n3'), 3).poll(healthy, 1);
  expect(once(100_000).resume(once(0)).incidents()).toMatchObject([
    { id: 1, begin: { at: at(8020) } },
    { id: 2, begin: { at: at(108_020) } },
  ]);
});
