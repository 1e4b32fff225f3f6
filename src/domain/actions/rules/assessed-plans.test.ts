import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { assessedModel } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { planLeaderBalance, planLeadersOff } from '#domain/actions/leaders/leaders.ts';
import { planCommand } from './actions.ts';

const domain = domainName('');
const stream = streamKey(domain, accountId('APP'), streamName('S'));
const [n1, n2, n3] = [serverName('n1'), serverName('n2'), serverName('n3')];
/** n1 leads the stream and the meta group. */
const cluster = aCluster().withServers('n1', 'n2', 'n3', 'n4').withStream('S', ['n1', 'n2', 'n3'], { config: true });
const older = cluster.changeServer('n4', { version: '2.10.27' });
const granted = (to: 'page' | 'script' = 'script') => ({ granted: { to, since: at(0) } });

type Known = Parameters<typeof assessedModel>[1];

function planOf(command: Command, known: Known, on: TestCluster = cluster) {
  return planCommand(assessedModel(on, known), command, {
    ...{ readOnly: false, now: at(200), maxAge: defaultMaxAge },
    apiPrefix: () => ['$JS', 'API'],
    preflight: { kind: 'streamConfig', replicas: 3, rest: '{"name":"S"}' },
  });
}

const stepDown = (preferred: typeof n1 | null): Command => ({ kind: 'streamStepDown', stream, preferred });
const leaderInput = (known: Known, on = cluster) => ({
  ...evacuationClusterOf(assessedModel(on, known)),
  ...{ consumers: [], rateOf: () => null, isReached: () => true },
});

describe.each<[string, Known, string]>([
  ['damaged', { damage: { S: ['n2'] } }, 'successorDamaged'],
  ['stopping', { servers: { n2: granted() } }, 'granted'],
  ['cutOff', { cuts: ['n2 n4'] }, 'preferredUnfit'],
])('a follower that is %s', (why, known, reason) => {
  it('cannot be preferred', () => {
    expect(planOf(stepDown(n2), known).permit).toEqual({ kind: 'refused', reason });
  });

  it('is kept from winning a step-down that names nobody', () => {
    expect(planOf(stepDown(null), known)).toMatchObject({
      permit: { kind: 'allowed' },
      request: { body: '{"placement":{"preferred":"n3"}}' },
      cli: expect.stringContaining('--preferred=n3') as unknown,
    });
  });

  it('is named as a possible winner before 2.11', () => {
    expect(planOf(stepDown(null), known, older)).toMatchObject({
      effect: { mayElect: [{ server: 'n2', why }] },
      request: { body: '' },
    });
  });

  it('gets no leader from a maintenance or a balance', () => {
    expect(planLeadersOff(leaderInput(known), n1).moves).toMatchObject([{ to: 'n3' }]);
    const uneven = ['A', 'B', 'C'].reduce((all, name) => all.withStream(name, ['n1', 'n3'], { config: true }), cluster);
    const { moves } = planLeaderBalance(leaderInput(known, uneven));
    expect(new Set(moves.map(({ to }) => to))).toEqual(new Set(['n3']));
  });
});

describe('a step-down', () => {
  it('is refused if only damaged replicas could take over', () => {
    expect(planOf(stepDown(null), { damage: { S: ['n2', 'n3'] } }).permit).toMatchObject({
      reason: 'successorDamaged',
    });
  });

  it('is no step of a run before 2.11 if a damaged replica could win', () => {
    expect(planLeadersOff(leaderInput({ damage: { S: ['n2'] } }, older), n1).moves).toEqual([]);
  });

  it('avoids a poor leader, unless a person prefers it', () => {
    const known = { servers: { n2: { isPoorLeader: true } } } as const;
    expect(planOf(stepDown(null), known).effect).toMatchObject({ chosen: 'n3' });
    expect(planOf(stepDown(n2), known).permit.kind).toBe('allowed');
  });

  it('of the meta leader avoids the server that holds the grant', () => {
    const plan = planOf({ kind: 'metaStepDown', domain, preferred: null }, { servers: { n2: granted() } });
    expect(plan.request?.body).toBe('{"placement":{"preferred":"n3"}}');
  });
});

describe('while a server holds the grant to stop', () => {
  const scaling: Command = { kind: 'streamScale', stream, replicas: 1 };
  const moveOff = (from: typeof n1): Command => ({ kind: 'streamMove', stream, from });

  it.each<[string, Command, string]>([
    ['scaling one of its streams', scaling, 'n1'],
    ['moving another replica of one of its streams', moveOff(n3), 'n1'],
    ['a move that may go to it', moveOff(n3), 'n4'],
    ['moving its own replica under a script', moveOff(n1), 'n1'],
  ])('%s is refused, with the grant named', (_, command, server) => {
    expect(planOf(command, {}).permit.kind).toBe('allowed');
    expect(planOf(command, { servers: { [server]: granted() } })).toMatchObject({
      permit: { kind: 'refused', reason: 'granted' },
      granted: { server, to: 'script' },
    });
  });

  it('its own page can still empty it, and streams elsewhere can change', () => {
    expect(planOf(moveOff(n1), { servers: { n1: granted('page') } }).permit.kind).toBe('allowed');
    expect(planOf(scaling, { servers: { n4: granted() } }).permit.kind).toBe('allowed');
  });
});
