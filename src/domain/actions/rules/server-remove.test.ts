import { describe, expect, it } from 'vitest';
import { aCluster, at, live, peerOf, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { TestTopology } from '#testing/topology.ts';
import { accountId, domainName, peerId, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { AcceptedLoss, Command } from '#domain/actions/commands/command.ts';
import { changesPeers, planCommand, verdictOf } from './actions.ts';

const hub = domainName('');
const nothing: AcceptedLoss = { streams: 0, accounts: ['APP'] };
const context: PermitContext = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => null };
const remove = (name: string, givenUp = nothing): Command => ({
  kind: 'serverRemove',
  domain: hub,
  target: { kind: 'server', name: serverName(name) },
  givenUp,
});
const servers = (count: number) => aCluster().withServers(...Array.from({ length: count }, (_, n) => `n${n + 1}`));
const plan = (observations: readonly Observation[], command: Command, change: Partial<PermitContext> = {}) =>
  planCommand(modelOf([live(), ...observations], 200), command, { ...context, ...change });
const after = (cluster: TestCluster, ...killed: string[]) => {
  const left = cluster.kill(...killed);
  return [...cluster.poll(0), ...left.rounds(50, 1), ...left.poll(100)];
};
const refused = (reason: string) => ({ kind: 'refused', reason });

describe('removing a server', () => {
  it('is permitted for a dead server while enough peers respond', () => {
    expect(plan(after(servers(5), 'n5'), remove('n5'))).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n1', members: ['n1', 'n2', 'n3', 'n4', 'n5'] },
      effect: { kind: 'serverGoes', lost: [], before: { of: 5, need: 3 }, after: { of: 4, need: 3 } },
      request: { subject: ['$JS', 'API', 'SERVER', 'REMOVE'], body: '{"peer":"n5"}' },
      cli: 'nats server cluster peer-remove n5',
    });
  });

  it('is permitted for one dead peer with three of four or two of three responding', () => {
    expect(plan(after(servers(4), 'n4'), remove('n4')).permit).toEqual({ kind: 'allowed' });
    expect(plan(after(servers(3), 'n3'), remove('n3')).permit).toEqual({ kind: 'allowed' });
  });

  it('is refused while the server responds, and for a non-peer', () => {
    expect(plan(servers(5).poll(0), remove('n5')).permit).toEqual(refused('serverAnswers'));
    expect(plan(servers(5).poll(0), remove('n9')).permit).toEqual(refused('notAMember'));
  });

  it('is refused after a single missed poll, since the server may just be slow', () => {
    const slow = [...servers(5).poll(0), ...servers(5).kill('n5').nextPoll(100)];
    expect(plan(slow, remove('n5')).permit).toEqual(refused('serverAnswers'));
  });

  it('is refused for a server that the meta leader has lost, while another one receives from it', () => {
    const left = servers(3).kill('n3');
    const cut = new TestTopology().mesh('C1', ['n1', 'n2', 'n3']).link('n1', 'n3', { seenBy: 'nobody' });
    const polls = [4000, 6000].flatMap((ms) => [
      ...left.poll(ms),
      ...cut.link('n2', 'n3', { inMessages: ms }).poll(left, ms + 30),
    ]);
    const model = modelOf([...servers(3).poll(0), ...polls], 6200);
    expect(planCommand(model, remove('n3'), { ...context, now: at(6200) }).permit).toEqual(refused('heardElsewhere'));
  });

  it('is refused for an unresponsive server that the meta leader has contact with, since it is running', () => {
    const left = servers(5).kill('n5').withMetaRow('n5', { active: 300, current: true });
    const seen = [...servers(5).poll(0), ...left.rounds(2000, 3), ...left.poll(8000)];
    const model = modelOf([live(), ...seen], 8200);
    const now = { ...context, now: at(8200) };
    expect(planCommand(model, remove('n5'), now).permit).toEqual(refused('heardElsewhere'));
    const lost = left.withMetaRow('n5', { active: 8000, current: false });
    const dead = modelOf([live(), ...servers(5).poll(0), ...lost.rounds(2000, 3), ...lost.poll(8000)], 8200);
    expect(planCommand(dead, remove('n5'), now).permit).toEqual({ kind: 'allowed' });
  });

  it('is refused when too few peers respond, now or after the removal', () => {
    expect(plan(after(servers(5), 'n3', 'n4', 'n5'), remove('n5')).permit).toMatchObject({ kind: 'refused' });
    expect(plan(after(servers(4), 'n3', 'n4'), remove('n4')).permit).toMatchObject({ kind: 'refused' });
  });

  it('is refused without a leader, for read-only users and on stale data', () => {
    const leaderless = [...servers(5).poll(0), ...servers(5).kill('n5').withMetaLeader(null).poll(100)];
    expect(plan(leaderless, remove('n5')).permit).toEqual(refused('noMetaLeader'));
    expect(plan(after(servers(5), 'n5'), remove('n5'), { readOnly: true }).permit).toEqual(refused('readOnly'));
    expect(plan(after(servers(5), 'n5'), remove('n5'), { now: at(20_000) }).permit).toEqual(refused('dataTooOld'));
  });

  it('is refused during a membership change of a stream that has or will get a replica there', () => {
    const busy = (...on: string[]) => servers(5).withStream('S', on, { replicas: 3, config: true });
    expect(plan(after(busy('n1', 'n2', 'n3', 'n5'), 'n5'), remove('n5')).permit).toEqual(refused('changing'));
    expect(plan(after(busy('n1', 'n2', 'n3', 'n4'), 'n5'), remove('n5')).permit).toEqual({ kind: 'allowed' });
    const towards = (...names: string[]) =>
      after(servers(5).withStream('S', ['n1', 'n2', 'n3'], { config: true }), 'n5').map((observation): Observation => {
        if (observation.kind !== 'placement') return observation;
        const desired = { replicas: names.map(serverName), status: null, description: null };
        const accounts = observation.reply.accounts.map((account) => ({
          ...account,
          streams: account.streams.map((one) => ({ ...one, group: one.group && { ...one.group, desired } })),
        }));
        return { ...observation, reply: { ...observation.reply, accounts } };
      });
    expect(plan(towards('n1', 'n2', 'n5'), remove('n5')).permit).toEqual(refused('changing'));
    expect(plan(towards('n1', 'n2', 'n4'), remove('n5')).permit).toEqual({ kind: 'allowed' });
  });

  it('counts the streams that get a new replica and those with no target', () => {
    const five = servers(5)
      .withStream('A', ['n3', 'n4', 'n5'], { config: true })
      .withStream('B', ['n1', 'n2', 'n3', 'n4', 'n5'], { config: true })
      .withStream('C', ['n1', 'n2', 'n3'], { config: true });
    expect(plan(after(five, 'n5'), remove('n5')).effect).toMatchObject({ rebuilt: 2, short: 1, lost: [] });
  });

  it('is refused until the loss of exactly the affected streams is accepted', () => {
    const single = servers(5).withStream('ONLY', ['n5'], { config: true }).withStream('ELSEWHERE', ['n2']);
    const dead = after(single, 'n5');
    expect(plan(dead, remove('n5'))).toMatchObject({
      permit: refused('streamsLost'),
      effect: { lost: [{ account: 'APP', name: 'ONLY' }] },
    });
    expect(plan(dead, remove('n5', { ...nothing, streams: 1 })).permit).toEqual({ kind: 'allowed' });
    expect(plan(dead, remove('n5', { ...nothing, streams: 2 })).permit).toEqual(refused('streamsLost'));
  });

  it('also counts a stream as lost if all its other replicas are on unresponsive servers', () => {
    const seven = servers(7)
      .withStream('DEAD', ['n6', 'n7'], { config: true })
      .withStream('LED', ['n1', 'n6', 'n7'], { config: true });
    const dead = after(seven, 'n6', 'n7');
    expect(plan(dead, remove('n7'))).toMatchObject({
      permit: refused('streamsLost'),
      effect: { lost: [{ account: 'APP', name: 'DEAD' }], rebuilt: 1 },
    });
    expect(plan(dead, remove('n7', { ...nothing, streams: 1 })).permit).toEqual({ kind: 'allowed' });
    expect(plan(after(seven, 'n7'), remove('n7'))).toMatchObject({ permit: { kind: 'allowed' }, effect: { lost: [] } });
  });

  describe('with a leaderless replicated stream', () => {
    const peers = ['n5', 'n6', 'n7'];
    const lost = [{ account: 'APP', name: 'S' }];
    const removal = (positions: Readonly<Record<string, number>>) => {
      const seven = servers(7).withStream('S', peers, { lastSeq: 1000, config: true, positions });
      return plan(after(seven, 'n5', 'n6'), remove('n5'));
    };

    it('counts it as lost if the responding replica lacks data that dead ones have', () => {
      for (const left of [0, 400])
        expect(removal({ n7: left })).toMatchObject({ permit: refused('streamsLost'), effect: { lost, rebuilt: 0 } });
    });

    it('gives it a new replica if the responding one has all known data', () => {
      expect(removal({})).toMatchObject({ permit: { kind: 'allowed' }, effect: { lost: [], rebuilt: 1 } });
      expect(removal({ n6: 900 })).toMatchObject({ permit: { kind: 'allowed' }, effect: { lost: [], rebuilt: 1 } });
    });

    it('gives it a new replica if another was removed earlier and could not be replaced', () => {
      const short = servers(7).withStream('S', ['n5', 'n7'], { replicas: 3, config: true });
      expect(plan(after(short, 'n5'), remove('n5'))).toMatchObject({
        permit: { kind: 'allowed' },
        effect: { lost: [] },
      });
    });

    it('gives it a new replica while it still lists one on a previously removed server', () => {
      const seven = servers(7).withStream('S', peers, { config: true, positions: { n6: 900 } });
      const left = seven.withMembers(['n1', 'n2', 'n3', 'n4', 'n5', 'n7']).kill('n5', 'n6');
      expect(plan([...after(seven, 'n5', 'n6'), ...left.poll(150)], remove('n5'))).toMatchObject({
        permit: { kind: 'allowed' },
        effect: { lost: [], rebuilt: 1 },
      });
    });

    it("counts it as lost if a dead replica's position is unknown", () => {
      const left = servers(7).withStream('S', peers, { leader: null, config: true }).kill('n5', 'n6');
      const lostRows = left.withMetaRow('n5', { active: 8000, current: false });
      const unseen = plan([...lostRows.rounds(0, 2), ...lostRows.poll(100)], remove('n5'));
      expect(unseen).toMatchObject({ permit: refused('streamsLost'), effect: { lost } });
    });
  });

  it('is refused until the risk is accepted for each account with unknown streams', () => {
    const single = servers(5).withStream('S', ['n1']);
    const dead = after(single, 'n5');
    const access: Observation = { kind: 'access', at: at(120), account: accountId('APP'), access: 'none' };
    const unknown = [...dead, access];
    expect(plan(unknown, remove('n5', { streams: 0, accounts: [] }))).toMatchObject({
      permit: refused('streamsUnknown'),
      effect: { unknownAccounts: ['APP'] },
    });
    expect(plan(unknown, remove('n5')).permit).toEqual({ kind: 'allowed' });
  });

  describe('in operator mode', () => {
    const key = `A${'B'.repeat(55)}`;
    const known = servers(5).withStream('S', ['n1', 'n2', 'n5'], { account: key });
    const access: Observation = { kind: 'access', at: at(90), account: accountId(key), access: 'prefix' };
    const names: Observation = { kind: 'names', at: at(95), account: accountId(key), names: [streamName('S')] };
    const unseen = known.kill('n5').withMetaRow('n5', { active: 8000, current: false });
    const opened = [...unseen.rounds(0, 2), ...unseen.poll(80), access, names];
    const giving = (...accounts: string[]) => remove('n5', { streams: 0, accounts });

    it('is refused until the possible loss of streams in unloaded accounts is accepted', () => {
      expect(plan(opened, giving())).toMatchObject({
        permit: refused('streamsUnknown'),
        effect: { lost: [], unknownAccounts: ['*'] },
      });
      expect(plan(opened, giving('*')).permit).toEqual({ kind: 'allowed' });
    });

    it('risks no other streams when every replica that the server reported is known', () => {
      const watched = [...after(known, 'n5'), { ...access, at: at(120) }, { ...names, at: at(125) }];
      expect(plan(watched, giving())).toMatchObject({ permit: { kind: 'allowed' }, effect: { unknownAccounts: [] } });
      const more = watched.map((observation): Observation => {
        if (observation.kind !== 'placement' || observation.reply.server.name !== 'n5') return observation;
        return { ...observation, reply: { ...observation.reply, totals: { ...observation.reply.totals, streams: 2 } } };
      });
      expect(plan(more, giving()).effect).toMatchObject({ unknownAccounts: ['*'] });
    });
  });

  it('uses the peer ID for a peer without a name', () => {
    const target = { kind: 'peer', id: peerId('abcdefgh') } as const;
    const planned = plan(servers(3).poll(0), { kind: 'serverRemove', domain: hub, target, givenUp: nothing });
    expect(planned).toMatchObject({
      permit: refused('notAMember'),
      request: { body: '{"peer_id":"abcdefgh"}' },
      cli: 'nats server cluster peer-remove abcdefgh',
    });
    const known = { kind: 'peer', id: peerOf('n3') } as const;
    const dead = plan(after(servers(3), 'n3'), { kind: 'serverRemove', domain: hub, target: known, givenUp: nothing });
    expect(dead.permit).toEqual({ kind: 'allowed' });
  });

  it('has the same effect by peer ID as by name', () => {
    const dead = after(
      servers(5).withStream('ONLY', ['n5'], { config: true }).withStream('R3', ['n3', 'n4', 'n5'], { config: true }),
      'n5',
    );
    const byName = plan(dead, remove('n5'));
    const target = { kind: 'peer', id: peerOf('n5') } as const;
    const byPeer = plan(dead, { kind: 'serverRemove', domain: hub, target, givenUp: nothing });
    expect(byName.effect).toMatchObject({ lost: [{ account: 'APP', name: 'ONLY' }], rebuilt: 1 });
    expect(byPeer.permit).toEqual(refused('streamsLost'));
    expect(byPeer.effect).toEqual({ ...byName.effect, target });
  });

  describe('that the others know only by ID because they started after it died', () => {
    const id = peerOf('n5');
    const byId: Command = { kind: 'serverRemove', domain: hub, target: { kind: 'peer', id }, givenUp: nothing };
    const giving = (streams: number, accounts = ['APP']): Command => ({ ...byId, givenUp: { streams, accounts } });
    const held = servers(5)
      .withStream('ONLY', ['n5'])
      .withStream('WIDE', ['n3', 'n4', 'n5'], { config: true })
      .withStream('ELSEWHERE', ['n2']);
    const forgotten = (cluster: TestCluster, ...dead: string[]) => {
      const left = cluster.killAndForget(...dead);
      return [...left.rounds(0, 2), ...left.poll(100)];
    };
    const account = accountId('APP');
    const access = (reported: 'prefix' | 'none'): Observation => ({
      kind: 'access',
      at: at(110),
      account,
      access: reported,
    });
    const names = (...all: string[]): Observation => ({
      kind: 'names',
      at: at(120),
      account,
      names: all.map(streamName),
    });
    const listed = [access('prefix'), names('ONLY', 'WIDE', 'ELSEWHERE')];

    it('lists the unreported streams and is refused until their loss is accepted', () => {
      const seen = [...forgotten(held, 'n5'), ...listed];
      expect(plan(seen, byId)).toMatchObject({
        permit: refused('streamsLost'),
        effect: { lost: [{ account: 'APP', name: 'ONLY' }], rebuilt: 1, unknownAccounts: [] },
        request: { body: `{"peer_id":"${id}"}` },
      });
      expect(plan(seen, giving(1)).permit).toEqual({ kind: 'allowed' });
    });

    it("is refused when an account's streams cannot be listed, until that risk is accepted", () => {
      const seen = [...forgotten(held, 'n5'), access('none')];
      expect(plan(seen, giving(0, []))).toMatchObject({
        permit: refused('streamsUnknown'),
        effect: { lost: [], unknownAccounts: ['APP'] },
      });
      expect(plan(seen, giving(0)).permit).toEqual({ kind: 'allowed' });
    });

    it("also counts leaderless replicated streams as lost if their dead replicas' positions are unknown", () => {
      const seven = servers(7)
        .withStream('DEAD', ['n6', 'n5'])
        .withStream('LEFT', ['n1', 'n5', 'n6'], { leader: null })
        .withStream('LED', ['n1', 'n2', 'n5']);
      const seen = [...forgotten(seven, 'n5', 'n6'), access('prefix'), names('DEAD', 'LEFT', 'LED')];
      expect(plan(seen, byId)).toMatchObject({
        permit: refused('streamsLost'),
        effect: { lost: [{ name: 'LEFT' }, { name: 'DEAD', unplaced: true }], rebuilt: 1 },
      });
    });

    it('resolves the name that hashes to the ID, but still sends the request by ID', () => {
      const known = plan([...held.poll(0), ...forgotten(held, 'n5')], remove('n5', { ...nothing, streams: 1 }));
      expect(known).toMatchObject({
        permit: { kind: 'allowed' },
        effect: { lost: [{ name: 'ONLY' }], rebuilt: 1 },
        request: { body: `{"peer_id":"${id}"}` },
        cli: `nats server cluster peer-remove ${id}`,
      });
    });
  });

  it('is refused for a never-seen server that the meta leader has contact with, since it is running', () => {
    const left = servers(5).kill('n5').withMetaRow('n5', { active: 300, current: true });
    const unseen = [...left.rounds(0, 2), ...left.poll(100)];
    expect(plan(unseen, remove('n5')).permit).toEqual(refused('heardElsewhere'));
    const lost = left.withMetaRow('n5', { active: 8000, current: false });
    expect(plan([...lost.rounds(0, 2), ...lost.poll(100)], remove('n5')).permit).toEqual({ kind: 'allowed' });
  });

  it('is done when the leader no longer lists the server', () => {
    const begun = plan(after(servers(5), 'n5'), remove('n5'));
    const dead = servers(5).kill('n5');
    const read = (cluster: TestCluster) =>
      verdictOf(modelOf([live(), ...after(servers(5), 'n5'), ...cluster.poll(300)], 500), begun);
    expect(read(dead)).toEqual({ kind: 'open', reason: 'timeout' });
    expect(read(dead.withMembers(['n1', 'n2', 'n3', 'n4']))).toEqual({
      kind: 'done',
      result: { kind: 'removed', of: 4 },
    });
    expect(read(dead.withMetaLeader(null))).toEqual({ kind: 'open', reason: 'leaderless' });
  });

  it('counts as a membership change, of which only one runs at a time', () => {
    expect(changesPeers(remove('n5'))).toBe(true);
  });
});
