import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { decisionOn, rollingRestart } from '#testing/maintenance.ts';
import { Replay } from '#testing/replay.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { successionOf } from '#domain/actions/preconditions/successor.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { constraintsOf, obstacles, placementContext } from '#domain/cluster/placement/constraints.ts';

const hub = domainName('');
const three = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withMetaLeader('n1')
  .withStream('ORDERS', ['n1', 'n2', 'n3'], { config: true })
  .withStream('ONE', ['n3'], { config: true });
/** From 2.14.10 and 2.15.3 on, the leader has contact with it but marks it offline. */
const leaving = three.withMetaRow('n3', { offline: true });

/** n3 enters lame duck mode and keeps responding. */
function announced(): Replay {
  const replay = new Replay();
  replay.then(100, three.poll(0), [three.departureOf('n3', 50, 'lameduck')]);
  replay.then(2_100, leaving.poll(2_000));
  replay.then(4_100, leaving.poll(4_000));
  return replay;
}

const serverOf = ({ model }: Replay, name = 'n3') => model.servers.get(serverName(name))!;
const metaOf = ({ model }: Replay) => model.metas.get(hub)!;
const restartOf = ({ model }: Replay, since = serverMs(at(0) + 3_600_000)) =>
  rollingRestart(evacuationClusterOf(model), hub, since);
const states = (replay: Replay) =>
  Object.fromEntries(restartOf(replay).steps.map(({ id, state }) => [id, state] as const));

describe('a server in lame duck mode that keeps responding', () => {
  it('stays in lame duck mode, whatever it reports', () => {
    const server = serverOf(announced());
    expect(server).toMatchObject({ presence: { kind: 'answering', leaving: { since: at(50) } }, mark: 'busy' });
  });

  it('does not count toward fault tolerance, although its groups still use its vote', () => {
    const replay = announced();
    expect(metaOf(replay)).toMatchObject({ quorum: { have: 2, need: 2, of: 3 }, leadership: { kind: 'led' } });
    expect(replay.stream('ORDERS')).toMatchObject({ health: 'reduced', spare: 0 });
    expect(replay.stream('ONE')).toMatchObject({ health: 'healthy', group: { leadership: { kind: 'led', by: 'n3' } } });
    expect(replay.model.summary).toMatchObject({
      mark: 'warn',
      leaving: ['n3'],
      unresponsive: [],
      resilience: { survives: 0 },
    });
    expect(replay.findings.map(({ code }) => code)).toContain('serverLeaving');
  });

  it('does not make a group unavailable until it exits', () => {
    const replay = announced();
    replay.then(8_100, leaving.kill('n2').rounds(6_000, 2), leaving.kill('n2').poll(8_000));
    expect(metaOf(replay)).toMatchObject({ quorum: { have: 1 }, leadership: { kind: 'led', by: 'n1' }, mark: 'warn' });
    expect(replay.stream('ORDERS')).toMatchObject({ health: 'reduced', spare: 0 });
    replay.then(12_100, leaving.kill('n2', 'n3').rounds(10_000, 2), leaving.kill('n2', 'n3').poll(12_000));
    expect(metaOf(replay).leadership.kind).toBe('noQuorum');
  });

  it('is not a candidate for replicas or leadership', () => {
    const { model } = announced();
    const context = placementContext([...model.servers.values()]);
    const one = announced().stream('ONE')!;
    const found = obstacles(one, constraintsOf(one, context), model.servers.get(serverName('n3'))!, [], context);
    expect(found).toEqual([{ kind: 'leaving' }]);
    expect(successionOf(model.servers, announced().stream('ORDERS')!).fit).toEqual(['n2']);
  });

  it('is the current server of a rolling restart until it has restarted', () => {
    const replay = announced();
    expect(restartOf(replay).current).toBe('n3');
    expect(states(replay)).toEqual({ ready: 'skipped', leaders: 'skipped', stop: 'busy', start: 'locked' });
    replay.then(6_100, leaving.kill('n3').nextPoll(6_000));
    expect(states(replay)).toMatchObject({ stop: 'busy', start: 'locked' });
    replay.then(8_100, leaving.kill('n3').nextPoll(8_000));
    expect(serverOf(replay).presence).toMatchObject({ kind: 'silent', announced: 'lameduck' });
    expect(states(replay)).toMatchObject({ stop: 'done', start: 'open' });
    replay.then(20_100, three.restart('n3', 12_000).poll(20_000));
    expect(serverOf(replay).presence).toEqual({ kind: 'answering' });
    expect(restartOf(replay).current).toBe('n2');
  });

  it('blocks the stop of another server', () => {
    const { model } = announced();
    expect(decisionOn(evacuationClusterOf(model), 'n2')?.blockers).toMatchObject([
      { kind: 'leaving', servers: ['n3'] },
      { kind: 'noSpareVote' },
      { kind: 'notWhole' },
    ]);
  });
});

describe('a page that missed the announcement', () => {
  it('infers lame duck mode when the meta leader has contact with the server but marks it offline', () => {
    const replay = new Replay();
    replay.then(100, leaving.poll(0));
    expect(serverOf(replay).presence).toEqual({ kind: 'answering', leaving: { since: null } });
    expect(restartOf(replay).current).toBe('n3');
  });

  it('does not infer it for a server that just started or has no contact with the leader', () => {
    const back = leaving.restart('n3', 0);
    const replay = new Replay();
    replay.then(2_100, back.poll(2_000));
    expect(serverOf(replay).presence).toEqual({ kind: 'answering' });
    const cut = new Replay();
    cut.then(100, three.withMetaRow('n3', { offline: true, active: 160_000 }).poll(0));
    expect(serverOf(cut).presence).toEqual({ kind: 'answering' });
  });

  it('trusts the newest leader', () => {
    const replay = new Replay();
    replay.then(100, leaving.poll(0));
    replay.then(2_100, three.withMetaLeader('n2').kill('n1').poll(2_000));
    expect(serverOf(replay).presence).toEqual({ kind: 'answering' });
  });
});
