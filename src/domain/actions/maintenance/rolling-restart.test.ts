import { describe, expect, it } from 'vitest';
import { aCluster, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { rollingRestart, type RollingRestart } from '#testing/maintenance.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { evacuationClusterOf, type EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import type { ChecklistStep } from './checklist.ts';
import { newestStart } from './rolling-restart.ts';

const hub = domainName('');
const config = { config: true };
const three = aCluster()
  .withServers('n2', 'n10', 'n1')
  .withStream('S', ['n10', 'n1', 'n2'], config)
  .withStream('ONE', ['n1'], config);

const seen = (observations: readonly Observation[], ms = 200) => evacuationClusterOf(modelOf(observations, ms));
const before = seen(three.poll(0));
const since = newestStart(before, hub);
const listOf = (cluster: EvacuationCluster, from = since) => rollingRestart(cluster, hub, from);
const rows = ({ servers }: RollingRestart) => servers.map(({ server, state }) => `${server} ${state}`);
const states = ({ steps }: RollingRestart) => Object.fromEntries(steps.map(({ id, state }) => [id, state]));
const step = <Id extends ChecklistStep['id']>(id: Id, { steps }: RollingRestart) =>
  steps.find((one): one is Extract<ChecklistStep, { readonly id: Id }> => one.id === id)!;

/** Observations after the server has been down for several polls. */
const without = (cluster: TestCluster, name: string, missed = 3) => {
  const left = cluster.kill(name);
  return [...cluster.poll(0), ...left.rounds(2000, missed - 1), ...left.nextPoll(2000 * missed)];
};
/** The cluster after the servers were restarted, one per second. */
const restarted = (...names: readonly string[]) => {
  const cluster = names.reduce((all, name, index) => all.restart(name, 1000 + index * 1000), three);
  return seen([...three.poll(0), ...cluster.poll(20_000), ...cluster.poll(22_000)], 22_200);
};

describe('a rolling restart', () => {
  it('proceeds by name, with the meta leader last', () => {
    expect(rows(listOf(before))).toEqual(['n1 current', 'n10 waiting', 'n2 waiting']);
    expect(listOf(before)).toMatchObject({ current: 'n1', ended: false });
  });

  it('shows before starting whether everything is in sync, with all servers waiting', () => {
    const plan = listOf(before, null);
    expect(plan).toMatchObject({ current: null, ended: false });
    expect(states(plan)).toMatchObject({ ready: 'done' });
    expect(rows(plan)).toEqual(['n1 waiting', 'n10 waiting', 'n2 waiting']);
  });

  it('moves leaders off a server before stopping it', () => {
    const led = listOf(seen(three.changeStream('S', { leader: 'n1' }).poll(0)));
    expect(states(led)).toEqual({ ready: 'done', leaders: 'open', stop: 'locked', start: 'locked' });
    expect(states(listOf(before))).toEqual({ ready: 'done', leaders: 'done', stop: 'open', start: 'locked' });
  });

  it('passes over the servers that were left out, but waits for one of them that is down', () => {
    const only10 = (cluster: EvacuationCluster) => rollingRestart(cluster, hub, since, ['n1', 'n2'].map(serverName));
    expect(rows(only10(before))).toEqual(['n1 skipped', 'n10 current', 'n2 skipped']);
    expect(only10(restarted('n10'))).toMatchObject({ current: null, ended: true });
    expect(only10(seen(without(three, 'n1'), 6200))).toMatchObject({ current: 'n1', ended: false });
  });

  it('offers no stop while a server is late, although its leader has just seen it', () => {
    expect(states(listOf(seen(three.poll(0), 2200)))).toMatchObject({ ready: 'done' });
    const late = listOf(seen([...three.poll(0), ...three.kill('n10').liveness(2000)], 2200));
    expect(states(late)).toMatchObject({ ready: 'busy', stop: 'locked' });
  });

  it('waits for a server that is down, whoever stopped it, and reports a second one', () => {
    const off = listOf(seen(without(three, 'n10'), 6200));
    expect(rows(off)).toEqual(['n1 waiting', 'n10 down', 'n2 waiting']);
    expect(states(off)).toEqual({ ready: 'skipped', leaders: 'skipped', stop: 'done', start: 'open' });
    // One missed poll is inconclusive, so the current server does not change.
    const slow = listOf(seen(without(three, 'n10', 1), 2200));
    expect(slow.current).toBe('n1');
    expect(states(slow)).toMatchObject({ stop: 'locked', start: 'locked' });
    expect(states(listOf(seen(without(three, 'n1', 1), 2200)))).toMatchObject({ stop: 'busy', start: 'locked' });
    const both = three.kill('n10', 'n1');
    const polls = [...three.poll(0), ...both.rounds(2000, 3), ...both.poll(6100)];
    expect(step('start', listOf(seen(polls, 6300))).others).toEqual(['n10']);
  });

  it('identifies the current server even if it has not been seen since the page loaded', () => {
    const later = listOf(seen([...three.kill('n10').rounds(0, 2), ...three.kill('n10').poll(4000)], 4200));
    expect(rows(later)).toEqual(['n10 down', 'n1 waiting', 'n2 waiting']);
    expect(states(later)).toMatchObject({ stop: 'done', start: 'open' });
  });

  it('counts a server as restarted from its own report and moves on to the next', () => {
    expect(rows(listOf(restarted('n1')))).toEqual(['n1 restarted', 'n10 current', 'n2 waiting']);
    expect(rows(listOf(restarted('n1', 'n10')))).toEqual(['n1 restarted', 'n10 restarted', 'n2 current']);
  });

  it('holds the next server until all replicas are back in sync', () => {
    const cluster = three.restart('n1', 1000).changeStream('S', {
      positions: { n1: 5 },
      rows: { n1: peerRow('n1', { current: false, lag: 95 }) },
    });
    const list = listOf(seen([...three.poll(0), ...cluster.poll(20_000)], 20_200));
    expect(list.current).toBe('n10');
    expect(states(list)).toEqual({ ready: 'busy', leaders: 'locked', stop: 'locked', start: 'locked' });
    const late = three.restart('n1', 1000).withMetaRow('n1', { current: false, lag: 4 });
    const replay = new Replay();
    for (const [ms, servers] of [
      [0, three],
      [18_000, late],
      [20_000, late],
    ] as const)
      replay.then(ms + 200, servers.poll(ms));
    const trailing = listOf(evacuationClusterOf(replay.model));
    expect(step('ready', trailing)).toMatchObject({
      state: 'blocked',
      blockers: [{ kind: 'silent', servers: ['n1'] }],
    });
  });

  it('holds the next server while another reports itself unhealthy, and lists those that have not reported', () => {
    const sick = (name: string) => three.healthOf(name, 50, { text: 'stream write error' });
    const whole = (...words: readonly Observation[]) => step('ready', listOf(seen([...three.poll(0), ...words])));
    expect(whole(sick('n2'), three.healthOf('n10', 60))).toMatchObject({
      state: 'busy',
      blockers: [{ kind: 'unhealthy', servers: ['n2'], reason: 'stream write error' }],
      selfReported: { healthy: 1, unreported: [], asOf: at(50) },
    });
    // Restarting the current server may be what fixes it.
    expect(whole(sick('n1'), three.healthOf('n2', 70))).toMatchObject({
      state: 'done',
      selfReported: { healthy: 1, unreported: ['n10'], asOf: at(70) },
    });
    expect(whole()).toMatchObject({
      state: 'done',
      selfReported: { healthy: 0, unreported: ['n10', 'n2'], asOf: null },
    });
  });

  it('continues despite a stream that the servers do not support, since upgrading fixes that', () => {
    const account = accountId('APP');
    const reasons = new Map([[streamName('NEWER'), 'unsupported - required API level: 4, current API level: 2']]);
    const list = listOf(
      seen([
        ...three.poll(0),
        { kind: 'names', at: at(50), account, names: ['S', 'ONE', 'NEWER'].map(streamName) },
        { kind: 'offline', at: at(60), account, reasons },
      ]),
    );
    expect(states(list)).toMatchObject({ ready: 'done', stop: 'open' });
  });

  it('ends when all servers have restarted and everything is in sync', () => {
    const all = listOf(restarted('n1', 'n10', 'n2'));
    expect(all).toMatchObject({ current: null, ended: true });
    expect(rows(all)).toEqual(['n1 restarted', 'n10 restarted', 'n2 restarted']);
    const leaderless = { ...restarted('n1', 'n10', 'n2'), metas: [] };
    expect(listOf(leaderless).ended).toBe(false);
  });

  it('makes no claims when the state is unknown', () => {
    expect(step('ready', listOf({ ...before, link: 'reconnecting' })).state).toBe('unknown');
    expect(newestStart({ ...before, servers: [] }, hub)).toBeNull();
  });
});
