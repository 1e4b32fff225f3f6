import { describe, expect, it } from 'vitest';
import { aCluster, aConsumer, at, type TestCluster, peerRow } from '#testing/builders.ts';
import { aRun } from '#testing/evacuate.ts';
import { decisionOn, grantOfPage } from '#testing/maintenance.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { advanceIncidents, type Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { isForeseen, isOver } from '#domain/cluster/diagnosis/planned-stop.ts';
import {
  evacuationClusterOf,
  type EvacuationCluster,
  type EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import { consumerBlockers } from './blockers.ts';
import { figuresOf, readFigures, writeFigures } from './comparison.ts';
import { areStreamsCurrent } from './current-picture.ts';
import { maintenanceModes, maintenanceOf, serverInTurn, type MaintenanceChoices } from './maintenance.ts';
import { recoveryBlockers } from './recovery.ts';
import { assetsOf, secondFailures, tagOf } from './stop-impact.ts';

const n1 = serverName('n1');
const config = { config: true };
const five = aCluster()
  .withServers('n5', 'n1', 'n2', 'n3', 'n4')
  .withStream('THREE', ['n2', 'n1', 'n3'], config)
  .withStream('ONE', ['n1'], config);
const seen = (cluster: TestCluster) => evacuationClusterOf(modelOf(cluster.poll(0), 200));
const hub = domainName('');
const undecided: MaintenanceChoices = {
  server: n1,
  domain: hub,
  skipped: [],
  mode: 'restart',
  since: null,
  prepared: null,
  passedOver: new Set(),
  verified: null,
  balance: 'open',
};
const of = (
  cluster: EvacuationCluster,
  choices: Partial<MaintenanceChoices> = {},
  run: EvacuationRun | null = null,
) => {
  const chosen = { ...undecided, ...choices };
  const decision = decisionOn(cluster, serverInTurn(cluster, chosen), { grant: grantOfPage(n1) });
  return maintenanceOf({ cluster, consumers: [], run, decision }, chosen);
};
const next = (...args: Parameters<typeof of>) => `${of(...args).current?.id} ${of(...args).current?.state}`;
const first = of(seen(five));
const assets = assetsOf(first.impact!);
const prepared = { server: n1, accepted: new Set(assets.map(tagOf)) };

describe('the maintenance of a server', () => {
  it('names R1 streams, and R2 streams that lose quorum', () => {
    const { impact } = of(seen(five.withStream('TWO', ['n2', 'n1'], config)));
    expect(impact?.streams.map(({ name }) => name).sort()).toEqual(['ONE', 'TWO']);
  });

  it('offers the stop only while all that stops is accepted and the data is live', () => {
    expect(next(seen(five))).toBe('impact open');
    expect(next(seen(five), { prepared })).toBe('stop open');
    expect(next(seen(five.withStream('NEW', ['n1'], config)), { prepared })).toBe('impact open');
    expect(next(seen(five.withStream('LED', ['n1', 'n2', 'n3'], config)), { prepared })).toBe('leaders open');
    expect(next(seen(five.kill('n3')), { prepared })).toBe('ready blocked');
    expect(next({ ...seen(five), link: 'stale' }, { prepared })).toBe('ready unknown');
  });

  it('moves the replicas first for a longer absence', () => {
    expect(next(seen(five), { mode: 'offline' })).toBe('copies open');
  });

  it('goes on when an evacuation has moved all that can move', () => {
    const left = seen(
      aCluster()
        .withServers('n5', 'n1', 'n2', 'n3', 'n4')
        .withStream('MOVED', ['n2', 'n3', 'n4'], config)
        .withStream('WIDE', ['n2', 'n1', 'n3', 'n4', 'n5'], config),
    );
    const run = aRun({ server: n1, streams: left.streams.map(({ key }) => key) });
    expect(next(left, { mode: 'offline' }, run)).toBe('impact open');
  });

  it('begins a rolling restart with the first server that was chosen', () => {
    expect(of(seen(five), { server: null, skipped: [n1] }).server?.name).toBe('n2');
  });

  it('does not rely on streams that were polled long ago, although servers respond', () => {
    const { rounds } = modelOf([...five.poll(0), ...five.rounds(60_000, 2)], 62_200);
    expect([200, 62_200].map((ms) => areStreamsCurrent([...rounds.values()], at(ms)))).toEqual([true, false]);
  });

  it('does not rely on consumers that were polled before one of their servers was restarted', () => {
    const group = {
      cluster: null,
      leader: serverName('n2'),
      replicas: [peerRow('n1'), peerRow('n3')],
      raftGroup: 'C-R3F',
      leaderSince: null,
      desired: null,
    };
    const cluster = five.withStream('READ', ['n2', 'n1', 'n3'], {
      config: true,
      consumers: [aConsumer('C', { group })],
    });
    const consumers = [...modelOf(cluster.poll(0), 200).consumers.values()];
    const after = (server: string) => evacuationClusterOf(modelOf(cluster.restart(server, 5000).poll(60_000), 60_200));
    expect(['n1', 'n4'].map((server) => consumerBlockers(after(server), consumers, hub).length)).toEqual([1, 0]);
  });

  it.each([
    ['has sent its id', [five.restart('n1', 500).summaryOf('n1', 900)]],
    ['responds after a shutdown', [five.departureOf('n1', 400), ...five.restart('n1', 500).liveness(800)]],
  ])('waits for the start time of a new process that %s', (_, signs) => {
    const cluster = evacuationClusterOf(modelOf([...five.poll(0), ...signs], 1000));
    expect(next(cluster, { prepared, since: first.server!.started })).toBe('ready busy');
    expect(recoveryBlockers(cluster, [], of(cluster).server!)).toMatchObject([{ kind: 'unread' }]);
  });

  it('offers no stop when a crashed server responds again, before its replicas are polled', () => {
    const polls = [...five.poll(0), ...five.kill('n1').poll(5000), ...five.restart('n1', 6000).liveness(7000)];
    expect(next(evacuationClusterOf(modelOf(polls, 7200)), { prepared })).toMatch(/^ready (busy|blocked)/);
  });

  it('balances the leaders once a new process responds', () => {
    const back = evacuationClusterOf(modelOf(five.restart('n1', 5000).poll(60_000), 60_200));
    const since = first.server!.started;
    expect(next(back, { since })).toBe('balance open');
    expect(of(back, { since, balance: 'done' }).current).toBeNull();
  });

  it('counts what a second failure would stop', () => {
    const counts = secondFailures(seen(five), first.server!).map(({ server, streams }) => `${server} ${streams}`);
    expect(counts).toEqual(['n2 2', 'n3 2', 'n4 1', 'n5 1']);
  });

  it('keeps the figures of the cluster in a URL', () => {
    const ofCluster = { servers: 5, streams: 2, healthy: 2, consumers: 0, peers: 5, tolerance: 2, allReplicas: 4 };
    const kept = (server: typeof n1 | null) => readFigures(writeFigures(figuresOf(seen(five), server, hub)));
    expect([kept(null), kept(n1)]).toEqual([ofCluster, { ...ofCluster, replicas: 2, leaders: 1 }]);
  });

  it('reads the shorter figures of earlier URLs, and ignores any other text', () => {
    const earlier = { servers: 5, streams: 3, healthy: 2, consumers: 0 };
    expect(['5.3.2.0', '5.3', 'a.b.c.d', ''].map(readFigures)).toEqual([earlier, {}, {}, {}]);
  });
});

describe('a step has no tick', () => {
  const ticked = (...args: Parameters<typeof of>) =>
    of(...args).steps.flatMap(({ id, state }) => (state === 'done' ? [id] : []));
  const since = first.server!.started;
  const restarted = (cluster: TestCluster) =>
    evacuationClusterOf(modelOf(cluster.restart('n1', 5000).poll(60_000), 60_200));

  it.each(maintenanceModes)('if the server went down before it was verified: %s', (mode) => {
    const down = evacuationClusterOf(modelOf([...five.poll(0), ...five.kill('n1').poll(2000)], 2200));
    expect(ticked(down, { mode })).toEqual(['stop']);
    const verified = { server: tagOf(n1), steps: ['leaders'] };
    expect(ticked(down, { mode, verified })).toEqual(['leaders', 'stop']);
    expect(ticked(down, { mode, verified: { ...verified, server: tagOf('n2') } })).toEqual(['stop']);
  });

  it('just because the server is back', () => {
    expect(ticked(restarted(five), { since })).toEqual(['stop', 'start', 'whole']);
  });

  it('just because the server is no longer known', () => {
    expect(ticked(seen(five), { mode: 'remove', server: serverName('n9') })).toEqual(['stop', 'remove', 'whole']);
  });

  it('for replicas that no other server can take', () => {
    const three = aCluster().withServers('n2', 'n1', 'n3').withStream('WIDE', ['n2', 'n1', 'n3'], config);
    expect(ticked(seen(three), { mode: 'offline' })).toEqual(['ready', 'leaders']);
  });

  it('for the leader of an unhealthy stream', () => {
    expect(ticked(seen(five.withStream('LED', ['n1', 'n2', 'n3'], config).kill('n3')))).toEqual([]);
  });

  it.each(maintenanceModes)('for leaders while consumers are unread: %s', (mode) => {
    expect(ticked(seen(five.changeStream('THREE', { consumerCount: 1 })), { mode })).not.toContain('leaders');
  });

  it('for the health of a cluster that loses a server while replicas move', () => {
    const moving = five.withStream('MOVING', ['n2', 'n1', 'n3', 'n5'], { ...config, replicas: 3 });
    expect(next(seen(moving), { mode: 'offline' })).toBe('copies busy');
    expect(next(seen(moving.kill('n4')), { mode: 'offline' })).toBe('ready blocked');
  });

  it('for a balance that has nothing to move only because streams are not in sync', () => {
    expect(ticked(restarted(five.kill('n3')), { since, balance: 'done' })).toEqual(['stop', 'start']);
  });
});

describe('the mute of a planned stop', () => {
  const stop = { server: n1, process: first.server!.id!, assets };
  /** Polls each state of the cluster four times. */
  function after(...states: readonly TestCluster[]) {
    const replay = new Replay();
    let incidents: Incidents = new Map();
    for (const [index, cluster] of states.flatMap((one) => [one, one, one, one]).entries()) {
      replay.then(index * 2000 + 100, cluster.poll(index * 2000));
      incidents = advanceIncidents(incidents, replay.findings, replay.model);
    }
    const all = [...incidents.values()];
    const own = all.find(({ findings: [{ subjects }] }) => subjects[0].name === 'n1')!;
    return {
      covers: (planned = stop) => isForeseen(planned, own, all),
      isOver: isOver(stop, replay.model.servers, all),
    };
  }

  it('covers the streams that were named, and no others', () => {
    const down = after(five, five.kill('n1'));
    expect([down.covers(), down.covers({ ...stop, assets: [] }), down.isOver]).toEqual([true, false, false]);
  });

  it('does not cover what a second failure adds', () => {
    expect(after(five, five.kill('n1'), five.kill('n1', 'n3')).covers()).toBe(false);
  });

  it('ends when the server is back', () => {
    const back = five.restart('n1', 16_000);
    expect(after(five, five.kill('n1'), back, back).isOver).toBe(true);
  });
});
