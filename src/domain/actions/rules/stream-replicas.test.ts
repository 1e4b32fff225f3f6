import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { atAssetLimit } from '#testing/placement.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { changesPeers, departureFrom, planCommand, verdictOf } from './actions.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const remove = (name: string) => ({ kind: 'streamPeerRemove', stream, server: serverName(name) }) as const;
const move = (name: string) => ({ kind: 'streamMove', stream, from: serverName(name) }) as const;
const cancel = { kind: 'streamCancelMove', stream } as const;
const five = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true, lastSeq: 500 });
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (account) => [account, '$JS', 'API'],
};

const plan = (observations: readonly Observation[], command: Command, change: Partial<PermitContext> = {}) =>
  planCommand(modelOf(observations, 200), command, { ...context, ...change });
const after = (cluster: TestCluster, killed: TestCluster) => [
  ...cluster.poll(0),
  ...killed.rounds(50, 1),
  ...killed.poll(100),
];
const dead = after(five, five.kill('n3'));
const refused = (reason: string) => ({ kind: 'refused', reason });

describe('removing a dead replica', () => {
  it('is permitted when the others are in sync and another server could replace it', () => {
    expect(plan(dead, remove('n3'))).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', members: ['n1', 'n2', 'n3'] },
      effect: { kind: 'copyGoes', from: 'n3', leads: false, candidates: ['n4', 'n5'], left: ['n1', 'n2'] },
      request: { subject: ['APP', '$JS', 'API', 'STREAM', 'PEER', 'REMOVE', 'S'], body: '{"peer":"n3"}' },
      cli: 'nats stream cluster peer-remove S n3',
    });
  });

  it('is refused for a responding replica, which should be moved instead', () => {
    expect(plan(five.poll(0), remove('n3')).permit).toEqual(refused('copyAnswers'));
    expect(plan(five.poll(0), remove('n4')).permit).toEqual(refused('notACopy'));
  });

  it('is refused after a single missed poll, since the server may just be slow', () => {
    expect(plan([...five.poll(0), ...five.kill('n3').nextPoll(100)], remove('n3')).permit).toEqual(
      refused('copyAnswers'),
    );
  });

  it('is refused for an unresponsive replica that its leader has contact with, since it is running', () => {
    const left = five.kill('n3');
    const seen = modelOf([...five.poll(0), ...left.rounds(2000, 3), ...left.poll(8000)], 8200);
    expect(planCommand(seen, remove('n3'), { ...context, now: at(8200) }).permit).toEqual(refused('heardElsewhere'));
  });

  it('is refused for an R1 stream, whether the page opened before or after the server died', () => {
    const single = five.withStream('S', ['n3'], { config: true });
    expect(plan(after(single, single.kill('n3')), remove('n3')).permit).toEqual(refused('notReported'));
    expect(plan(single.kill('n3').poll(0), remove('n3')).permit).toEqual(refused('notReported'));
  });

  it('is refused when no server could replace it, since up to 2.10 the replica would be removed anyway', () => {
    const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
    expect(plan(after(three, three.kill('n3')), remove('n3')).permit).toEqual(refused('noRoomElsewhere'));
  });

  it.each([
    ['2.14.10', refused('noRoomElsewhere')],
    ['2.15.3', { kind: 'allowed' }],
  ])('ignores the HA asset limit for the replacement from 2.15 on: %s', (version, permit) => {
    const model = atAssetLimit(modelOf(dead, 200), version);
    expect(planCommand(model, remove('n3'), context).permit).toEqual(permit);
  });

  it('is refused while another replica lacks messages or is not responding', () => {
    const late = five.changeStream('S', { positions: { n2: 100 } });
    expect(plan(after(late, late.kill('n3')), remove('n3')).permit).toEqual(refused('othersIncomplete'));
    const wide = five.withStream('S', ['n1', 'n2', 'n3', 'n4', 'n5'], { config: true }).withServer('n6');
    expect(plan(after(wide, wide.kill('n3', 'n4')), remove('n3')).permit).toEqual(refused('othersIncomplete'));
  });

  it('is refused without a meta leader, without access, and while the configuration is unknown', () => {
    const leaderless = after(five, five.kill('n3').withMetaLeader(null));
    expect(plan(leaderless, remove('n3')).permit).toEqual(refused('noMetaLeader'));
    expect(plan(dead, remove('n3'), { apiPrefix: () => null }).permit).toEqual(refused('noAccess'));
    const bare = five.changeStream('S', { config: false });
    expect(plan(after(bare, bare.kill('n3')), remove('n3')).permit).toEqual(refused('dataTooOld'));
  });
});

describe('moving a replica', () => {
  it('is requested from the meta leader for any account, without needing access to it', () => {
    expect(plan(five.poll(0), move('n1'), { apiPrefix: () => null })).toMatchObject({
      permit: { kind: 'allowed' },
      effect: { kind: 'copyGoes', from: 'n1', leads: true, candidates: ['n4', 'n5'] },
      request: { subject: ['$JS', 'API', 'ACCOUNT', 'STREAM', 'MOVE', 'APP', 'S'], body: '{"server":"n1"}' },
      cli: 'nats stream cluster evacuate S n1',
      olderCli: `nats request '$JS.API.ACCOUNT.STREAM.MOVE.APP.S' '{"server":"n1"}'`,
    });
    const older = plan(five.changeServer('n5', { version: '2.14.10' }).poll(0), move('n1'));
    expect(older.cli).toBe(`nats request '$JS.API.ACCOUNT.STREAM.MOVE.APP.S' '{"server":"n1"}'`);
    expect(older).not.toHaveProperty('olderCli');
  });

  it('is permitted for an R1 stream, which keeps its data, unless a later crash would lose it', () => {
    const single = (version: string) =>
      five.changeServer('n5', { version }).withStream('S', ['n3'], { config: true }).poll(0);
    expect(plan(single('2.15.3'), move('n3')).permit).toEqual({ kind: 'allowed' });
    expect(plan(single('2.10.9'), move('n3')).permit).toEqual(refused('backupNeedsConnection'));
    expect(plan(single('2.10.8'), move('n3')).permit).toEqual(refused('onlyCopyAtRisk'));
    expect(plan(five.changeServer('n5', { version: '2.9.10' }).poll(0), move('n1')).permit).toEqual({
      kind: 'allowed',
    });
  });

  it('is refused for an unresponsive replica and when no server could take it', () => {
    expect(plan(dead, move('n3')).permit).toEqual(refused('copySilent'));
    const full = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
    expect(plan(full.poll(0), move('n1')).permit).toEqual(refused('noRoomElsewhere'));
    expect(plan(five.poll(0), move('n5')).permit).toEqual(refused('notACopy'));
  });
});

describe('the target of a move', () => {
  const zones = { n1: 'az:a', n2: 'az:b', n3: 'az:c', n4: 'az:a', n5: 'az:b' };
  const tagged = (version = '2.15.1') =>
    Object.entries(zones).reduce(
      (all, [name, zone]) => all.changeServer(name, { tags: [zone, 'ssd'], version }),
      five.changeStream('S', { config: true }),
    );
  const toZone = (tag: string) => ({ ...move('n1'), tag });

  it('is selected by a tag that some but not all candidates have', () => {
    expect(plan(tagged().poll(0), move('n1')).effect).toMatchObject({
      candidates: ['n4', 'n5'],
      tags: [
        { tag: 'az:a', servers: ['n4'] },
        { tag: 'az:b', servers: ['n5'] },
      ],
    });
    expect(plan(five.poll(0), move('n1')).effect).toMatchObject({ tags: [] });
  });

  it('is requested from the meta leader even if the account is reachable, since the account request takes no tags', () => {
    expect(plan(tagged().poll(0), move('n1')).request?.subject).toContain('EVACUATE');
    expect(plan(tagged().poll(0), toZone('az:b'))).toMatchObject({
      permit: { kind: 'allowed' },
      effect: { candidates: ['n5'] },
      request: {
        subject: ['$JS', 'API', 'ACCOUNT', 'STREAM', 'MOVE', 'APP', 'S'],
        body: '{"server":"n1","tags":["az:b"]}',
      },
    });
  });

  it('is refused when no candidate has the tag', () => {
    expect(plan(tagged().poll(0), toZone('az:c')).permit).toEqual(refused('noRoomElsewhere'));
  });

  it('cannot be selected below 2.11 for a stream with its own placement, since the tags might persist', () => {
    const model = modelOf(tagged('2.10.27').poll(0), 200);
    expect(planCommand(model, toZone('az:b'), context).permit).toEqual({ kind: 'allowed' });
    const pinned = [...model.streams.values()].map((one) => ({
      ...one,
      config: { ...one.config!, placementTags: ['ssd'] },
    }));
    const other = { ...model, streams: new Map(pinned.map((one) => [one.key, one])) };
    expect(planCommand(other, toZone('az:b'), context)).toMatchObject({
      permit: refused('versionTooOld'),
      effect: { tags: 'versionTooOld' },
    });
  });

  it('is verified against where the replica ended up', () => {
    const made = plan(tagged().poll(0), toZone('az:b'));
    const read = (on: readonly string[]) =>
      verdictOf(
        modelOf([...tagged().poll(0), ...tagged().changeStream('S', { on, leader: 'n2' }).poll(300)], 500),
        made,
      );
    expect(read(['n2', 'n3', 'n5'])).toMatchObject({ kind: 'done', result: { members: ['n2', 'n3', 'n5'] } });
    expect(read(['n2', 'n3', 'n4'])).toEqual({ kind: 'open', reason: 'elsewhere' });
  });
});

describe('canceling a replica change', () => {
  const growing = five.changeStream('S', { on: ['n1', 'n2', 'n3', 'n4'], replicas: 3 });

  it('is permitted while a change is in progress, when nothing else is', () => {
    expect(plan(growing.poll(0), cancel)).toMatchObject({
      permit: { kind: 'allowed' },
      request: { subject: ['$JS', 'API', 'ACCOUNT', 'STREAM', 'CANCEL_MOVE', 'APP', 'S'], body: '{}' },
      cli: 'nats stream cluster cancel-move S',
      olderCli: `nats request '$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.S' '{}'`,
    });
    expect(plan(growing.poll(0), move('n1')).permit).toEqual(refused('changing'));
    expect(plan(five.poll(0), cancel).permit).toEqual(refused('notChanging'));
  });

  const headless = (positions: Record<string, number>) =>
    five.withStream('S', ['n1', 'n4'], { config: true, replicas: 1, leader: null, lastSeq: 500, positions });

  it('needs no leader if the new replicas lag and the original ones respond', () => {
    // The new replica is empty, or its server stopped responding before it had any data.
    expect(plan(headless({ n4: 0 }).poll(0), cancel).permit).toEqual({ kind: 'allowed' });
    const before = five.withStream('S', ['n1'], { config: true, lastSeq: 500 });
    const lost = [...before.poll(0), ...headless({}).kill('n4').poll(100)];
    expect(plan(lost, cancel).permit).toEqual({ kind: 'allowed' });
    const wide = five.withStream('S', ['n1', 'n2', 'n3', 'n4'], { config: true, replicas: 3, leader: null });
    const lacking = wide.changeStream('S', { positions: { n4: 7 } });
    expect(plan(after(lacking, lacking.kill('n3', 'n4')), cancel).permit).toEqual({ kind: 'allowed' });
  });

  it('is still sent if a leader has come or gone since the plan, but not if the peers have changed', () => {
    const leaderless = headless({ n4: 0 });
    const confirmed = plan(leaderless.poll(0), cancel);
    const isValidFor = (later: TestCluster) => departureFrom(confirmed, plan(later.poll(0), cancel)) === null;
    for (const leader of ['n1', 'n4']) expect(isValidFor(leaderless.changeStream('S', { leader }))).toBe(true);
    expect(isValidFor(leaderless.changeStream('S', { on: ['n1', 'n5'] }))).toBe(false);
  });

  it('is refused without a leader if it could revert to an unresponsive server', () => {
    const uncertain = refused('returnUncertain');
    // Three cases: either could be the old replica; the old one is down; the page never saw the other server.
    expect(plan(after(headless({}), headless({}).kill('n4')), cancel).permit).toEqual(uncertain);
    expect(
      plan(after(headless({ n4: 7 }), headless({ n4: 7 }).kill('n1').withMetaLeader('n2')), cancel).permit,
    ).toEqual(uncertain);
    expect(plan(headless({}).kill('n4').poll(0), cancel).permit).toEqual(uncertain);
    const wide = five.withStream('S', ['n1', 'n2', 'n3', 'n4'], { config: true, replicas: 3, leader: null });
    const lacking = wide.changeStream('S', { positions: { n4: 7 } });
    expect(plan(after(lacking, lacking.kill('n2', 'n3')), cancel).permit).toEqual(uncertain);
  });

  it('is not verified while there is no leader', () => {
    const begun = plan(headless({ n4: 0 }).poll(0), cancel);
    const back = five.withStream('S', ['n1'], { config: true, lastSeq: 500, leader: null });
    const read = verdictOf(modelOf([...headless({ n4: 0 }).poll(0), ...back.poll(300)], 500), begun);
    expect(read).toEqual({ kind: 'open', reason: 'leaderless' });
  });

  it('is done when the stream is back to its configured replicas', () => {
    const begun = plan(growing.poll(0), cancel);
    const read = (cluster: TestCluster) => verdictOf(modelOf([...growing.poll(0), ...cluster.poll(300)], 500), begun);
    expect(read(growing)).toEqual({ kind: 'open', reason: 'running' });
    expect(read(five)).toEqual({ kind: 'done', result: { kind: 'settled' } });
  });
});

describe('a replica change', () => {
  const moved = plan(five.poll(0), move('n1'));
  const then = (cluster: TestCluster) => verdictOf(modelOf([...five.poll(0), ...cluster.poll(300)], 500), moved);

  it('is done when the configured number of replicas is in sync and the old one is gone', () => {
    const peers = ['n2', 'n3', 'n4'];
    const done = five.changeStream('S', { on: peers, leader: 'n2' });
    expect(then(done)).toEqual({ kind: 'done', result: { kind: 'copies', members: peers } });
  });

  it('is still running while the new replica lacks messages, whatever the leader reports', () => {
    const copying = five.changeStream('S', { on: ['n2', 'n3', 'n4'], leader: 'n2', positions: { n4: 14 } });
    expect(then(copying)).toEqual({ kind: 'open', reason: 'running' });
  });

  it('is stalled when there is no leader and more replicas than configured', () => {
    const headless = five.changeStream('S', { on: ['n1', 'n2', 'n3', 'n4'], replicas: 3, leader: null });
    expect(then(headless)).toEqual({ kind: 'open', reason: 'leaderless' });
  });

  it('is running while there are more replicas than configured, and unobserved while nothing has changed', () => {
    const both = five.changeStream('S', { on: ['n1', 'n2', 'n3', 'n4'], replicas: 3 });
    expect(then(both)).toEqual({ kind: 'open', reason: 'running' });
    expect(then(five)).toEqual({ kind: 'open', reason: 'timeout' });
    expect(then(five.withoutStream('S'))).toMatchObject({ kind: 'open' });
  });

  it('runs one at a time, unlike elections', () => {
    expect([remove('n1'), move('n1'), cancel].map((command) => changesPeers(command))).toEqual([true, true, true]);
    expect(changesPeers({ kind: 'streamStepDown', stream, preferred: null })).toBe(false);
  });
});
