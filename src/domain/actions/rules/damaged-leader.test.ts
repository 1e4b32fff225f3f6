import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConfigComparison } from '#domain/config/schema/compare-config.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { planCommand, verdictOf } from './actions.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const cluster = aCluster()
  .withServers('n1', 'n2', 'n3', 'n4', 'n5')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true });
const edited = '{"name":"S","num_replicas":1}';
const toOneReplica: ConfigComparison = {
  present: '{"name":"S"}',
  created: 'then',
  body: edited,
  cli: 'nats stream edit S',
  name: 'S',
  replicas: 1,
  replicasNow: 3,
  changes: [{ field: 'num_replicas', before: '3', after: '1', isFinal: false }],
  differing: ['num_replicas'],
  problems: [],
  seals: false,
  moves: true,

  candidates: [],
};

/** n1 leads. The replicas on these servers report fewer messages than the others. */
function modelWith(damaged: readonly string[], of = cluster) {
  const states = Object.fromEntries(damaged.map((name) => [name, { messages: 195 }]));
  return modelOf(of.changeStream('S', { lastSeq: 320, states }).poll(0), 200);
}

function planOf(command: Command, model: ClusterModel) {
  return planCommand(model, command, {
    readOnly: false,
    now: at(200),
    maxAge: defaultMaxAge,
    apiPrefix: () => ['$JS', 'API'],
    preflight:
      command.kind === 'streamUpdate'
        ? { kind: 'streamAgainst', comparison: toOneReplica }
        : { kind: 'streamConfig', replicas: 3, rest: '{"name":"S"}' },
  });
}

const permitOf = (command: Command, ...damaged: string[]) => planOf(command, modelWith(damaged)).permit;

describe.each<[string, Command]>([
  ['scaling down', { kind: 'streamScale', stream, replicas: 1 }],
  ['scaling up', { kind: 'streamScale', stream, replicas: 5 }],
  ['editing the number of replicas', { kind: 'streamUpdate', stream, config: edited }],
  ['moving a replica', { kind: 'streamMove', stream, from: serverName('n2') }],
  ['evacuating a peer', { kind: 'serverEvacuate', domain: domainName(''), server: serverName('n2') }],
])('%s', (_, command) => {
  it('is refused while a damaged replica leads an intact one', () => {
    expect(permitOf(command, 'n1')).toEqual({ kind: 'refused', reason: 'leaderDamaged' });
  });

  it('is allowed under an intact leader, and if no replica is intact', () => {
    expect(permitOf(command, 'n2')).toEqual({ kind: 'allowed' });
    expect(permitOf(command, 'n1', 'n2', 'n3')).toEqual({ kind: 'allowed' });
  });
});

it('lets a damaged leader step down', () => {
  expect(permitOf({ kind: 'streamStepDown', stream, preferred: null }, 'n1')).toEqual({ kind: 'allowed' });
});

it.each<Command>([
  { kind: 'streamMove', stream, from: serverName('n1') },
  { kind: 'serverEvacuate', domain: domainName(''), server: serverName('n1') },
])('$kind does not take the leader away while the servers could elect a damaged replica', (command) => {
  expect(permitOf(command, 'n2')).toEqual({ kind: 'refused', reason: 'successorDamaged' });
});

it('a step-down names the intact follower', () => {
  const { request } = planOf({ kind: 'streamStepDown', stream, preferred: null }, modelWith(['n2']));
  expect(request?.body).toBe('{"placement":{"preferred":"n3"}}');
});

it('a dead replica is not replaced by a copy of a damaged leader', () => {
  const replay = new Replay();
  const damaged = cluster.changeStream('S', { lastSeq: 320, states: { n1: { messages: 195 } } });
  replay.then(-14_800, damaged.poll(-15_000));
  const down = damaged.kill('n3').changeStream('S', { rows: { n3: { active: 14_000, current: false } } });
  const model = replay.then(200, down.rounds(-12_000, 6), down.nextPoll(0));
  const { permit } = planOf({ kind: 'streamPeerRemove', stream, server: serverName('n3') }, model);
  expect(permit).toEqual({ kind: 'refused', reason: 'leaderDamaged' });
});

describe('where the servers choose', () => {
  it('a step-down is not verified if they have elected the damaged replica', () => {
    const older = cluster.changeServer('n5', { version: '2.10.27' });
    const plan = planOf({ kind: 'streamStepDown', stream, preferred: null }, modelWith(['n2'], older));
    const ledBy = (leader: string) => verdictOf(modelWith(['n2'], older.changeStream('S', { leader })), plan);
    expect(ledBy('n2')).toMatchObject({ kind: 'open', reason: 'damagedChosen' });
    expect(ledBy('n3').kind).toBe('done');
  });

  it('scaling down is not verified if they have kept the damaged replica', () => {
    const plan = planOf({ kind: 'streamScale', stream, replicas: 2 }, modelWith(['n2']));
    const keeping = (follower: string) =>
      verdictOf(modelWith(['n2'], cluster.changeStream('S', { on: ['n1', follower], replicas: 2 })), plan, {
        kind: 'streamConfig',
        replicas: 2,
        rest: '{"name":"S"}',
      });
    expect(keeping('n2')).toMatchObject({ kind: 'open', reason: 'damagedChosen' });
    expect(keeping('n3').kind).toBe('done');
  });
});
