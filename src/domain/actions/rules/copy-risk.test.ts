import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { emptyComparison, type ConfigComparison } from '#domain/config/schema/compare-config.ts';
import { planSpread } from '#domain/actions/spread/spread.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { thinningCauses } from '#domain/actions/preconditions/thinning.ts';
import { planCommand } from './actions.ts';

const [domain, n1] = [domainName(''), serverName('n1')];
const stream = streamKey(domain, accountId('APP'), streamName('S'));
const names = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const six = aCluster().withServers(...names);

type Retention = 'limits' | 'interest' | 'workqueue';

/** Six servers, of which the first hold these streams. */
function cluster(version: string, retention: Retention, replicas: number, streams = ['S']): ClusterModel {
  const servers = names.reduce((all, name) => all.changeServer(name, { version }), six);
  const spec = { config: true, retention };
  return modelOf(
    streams.reduce((all, name) => all.withStream(name, names.slice(0, replicas), spec), servers).poll(0),
    200,
  );
}

function withServer(model: ClusterModel, name: string, change: Partial<ServerModel>): ClusterModel {
  const server = model.servers.get(serverName(name))!;
  return { ...model, servers: new Map(model.servers).set(server.name, { ...server, ...change }) };
}

/** The refusal, or else the risk that the plan names. */
function verdict(model: ClusterModel, command: Command, preflight: PreflightResult = { kind: 'nothing' }): string {
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'], preflight };
  const { permit, risk } = planCommand(model, command, context);
  return permit.kind === 'refused' ? `refused: ${permit.reason}` : (risk ?? 'safe');
}

const sizeIn = (model: ClusterModel) => model.streams.get(stream)!.replicas.length;
const move = (model: ClusterModel) => verdict(model, { kind: 'streamMove', stream, from: n1 });
const scale = (model: ClusterModel, replicas: number) =>
  verdict(
    model,
    { kind: 'streamScale', stream, replicas },
    { kind: 'streamConfig', replicas: sizeIn(model), rest: '{"name":"S"}' },
  );

function edit(model: ClusterModel, fields: Record<string, string | null>, replicas = sizeIn(model)): string {
  const comparison: ConfigComparison = {
    ...emptyComparison,
    present: '{}',
    body: '{}',
    replicas,
    replicasNow: sizeIn(model),
    moves: 'placement' in fields || replicas !== sizeIn(model),
    changes: Object.entries(fields).map(([field, after]) => ({ field, before: '0', after, isFinal: false })),
  };
  return verdict(model, { kind: 'streamUpdate', stream, config: '{}' }, { kind: 'streamAgainst', comparison });
}

describe('moving a replica', () => {
  it.each([
    ['2.15.0', 'interest', 1, 'refused: interestAtRisk'],
    ['2.15.0-RC.1', 'interest', 2, 'refused: interestAtRisk'],
    ['2.15.3', 'interest', 2, 'refused: interestAtRisk'],
    ['2.16.0', 'interest', 1, 'refused: interestAtRisk'],
    ['2.15.3', 'interest', 3, 'refused: interestAtRisk'],
    ['2.15.3', 'limits', 1, 'safe'],
    ['2.15.3', 'workqueue', 1, 'safe'],
    ['2.14.10', 'limits', 2, 'safe'],
    ['2.14.10', 'interest', 3, 'safe'],
    ['2.14.10', 'interest', 2, 'refused: interestAtRisk'],
    ['2.9.10', 'interest', 1, 'refused: interestAtRisk'],
    ['2.12.15', 'limits', 1, 'crashDuringMove'],
    ['2.10.9', 'workqueue', 1, 'crashDuringMove'],
    ['2.10.8', 'limits', 1, 'refused: onlyCopyAtRisk'],
    ['2.10.8', 'limits', 3, 'safe'],
  ] as const)('on %s, with %s retention and R%i: %s', (version, retention, replicas, expected) => {
    const model = cluster(version, retention, replicas, ['S', 'T', 'U']);
    const isSafe = expected === 'safe';
    expect(move(model)).toBe(expected);

    const rows = evacuationClusterOf(model);
    const phase = isSafe ? { kind: 'waits' } : { kind: 'stays', why: { kind: expected.replace('refused: ', '') } };
    expect(evacuation(rows, n1, domain, null).rows[0]?.phase).toMatchObject(phase);
    const { moves, atRisk } = planSpread(rows);
    expect([moves.length > 0, atRisk.length]).toEqual(isSafe ? [true, 0] : [false, 3]);
  });

  it('keeps the servers from evacuating an interest stream by themselves', () => {
    const evacuate = (replicas: number, server: string) =>
      verdict(cluster('2.15.3', 'interest', replicas), { kind: 'serverEvacuate', domain, server: serverName(server) });
    expect([evacuate(2, 'n2'), evacuate(3, 'n1')]).toEqual(['refused: interestAtRisk', 'refused: interestAtRisk']);
    expect(evacuate(3, 'n2')).toBe('safe');
  });

  it('waits until the retention is known', () => {
    const model = cluster('2.15.3', 'interest', 1);
    const unread = { ...model, streams: new Map([[stream, { ...model.streams.get(stream)!, config: null }]]) };
    expect([move(unread), scale(unread, 3)]).toEqual(['refused: configUnread', 'refused: configUnread']);
  });
});

describe('scaling, by its own action or in the editor', () => {
  it.each([
    ['2.15.3', 'interest', 1, 2, 'refused: interestAtRisk'],
    ['2.15.3', 'interest', 1, 3, 'refused: interestAtRisk'],
    ['2.15.3', 'interest', 2, 4, 'refused: interestAtRisk'],
    ['2.15.3', 'interest', 2, 3, 'safe'],
    ['2.15.3', 'interest', 3, 5, 'safe'],
    ['2.15.3', 'interest', 3, 1, 'safe'],
    ['2.15.3', 'interest', 2, 1, 'crashDuringScalingDown'],
    ['2.15.3', 'limits', 2, 1, 'safe'],
    ['2.14.10', 'interest', 2, 1, 'safe'],
    ['2.15.3', 'limits', 1, 3, 'safe'],
    ['2.14.10', 'interest', 1, 3, 'crashDuringScaling'],
    ['2.12.1', 'interest', 2, 5, 'safe'],
    ['2.12.2', 'limits', 3, 1, 'crashAfterUpdate'],
    ['2.12.3', 'limits', 3, 1, 'safe'],
    ['2.11.17', 'limits', 1, 3, 'crashDuringScaling'],
    ['2.10.27', 'limits', 1, 2, 'crashDuringScaling'],
    ['2.10.27', 'limits', 2, 5, 'crashDuringScaling'],
    ['2.10.27', 'limits', 3, 5, 'safe'],
  ] as const)('on %s, with %s retention, from R%i to R%i: %s', (version, retention, from, to, expected) => {
    const model = cluster(version, retention, from);
    expect([scale(model, to), edit(model, { num_replicas: String(to) }, to)]).toEqual([expected, expected]);
  });
});

describe('the editor', () => {
  const placed = { placement: '{"tags":["ssd"]}' };

  it('takes a new placement as a move of every replica', () => {
    expect(edit(cluster('2.15.3', 'interest', 3), placed)).toBe('refused: interestAtRisk');
    expect(edit(cluster('2.12.15', 'interest', 3), placed)).toBe('refused: interestAtRisk');
    expect(edit(cluster('2.15.3', 'limits', 3), placed)).toBe('safe');
    expect(edit(cluster('2.14.10', 'limits', 1), placed)).toBe('crashDuringMove');
  });

  it.each([
    ['2.10.27', 1, 'safe'],
    ['2.11.17', 1, 'crashAfterUpdate'],
    ['2.11.17', 2, 'crashAfterUpdate'],
    ['2.11.17', 3, 'safe'],
    ['2.12.15', 1, 'safe'],
  ])('on %s takes any other edit of an R%i stream as %s', (version, replicas, expected) => {
    expect(edit(cluster(version, 'limits', replicas), { description: '"Orders"' })).toBe(expected);
  });

  it('removes a placement, which moves nothing', () => {
    expect(edit(cluster('2.15.3', 'interest', 1), { placement: null })).toBe('safe');
  });

  it.each([
    ['limits', '"interest"'],
    ['interest', '"limits"'],
  ] as const)('does not change the retention from %s to %s and scale in one request', (retention, after) => {
    const model = cluster('2.15.3', retention, 1);
    expect(edit(model, { retention: after })).toBe('safe');
    expect(edit(model, { retention: after, num_replicas: '3' }, 3)).toBe('refused: interestAtRisk');
  });

  it('does not change the retention back while replicas are still being copied', () => {
    const model = cluster('2.15.3', 'limits', 2);
    const moving = { ...model, streams: new Map([[stream, { ...model.streams.get(stream)!, configuredReplicas: 1 }]]) };
    expect(edit(moving, { retention: '"interest"' })).toBe('refused: changing');
    expect(edit(moving, { description: '"Orders"' })).toBe('safe');
  });
});

describe('servers of several versions', () => {
  it('have the faults of each, as during an upgrade', () => {
    expect(scale(withServer(cluster('2.14.10', 'interest', 2), 'n6', { version: '2.15.3' }), 4)).toBe(
      'refused: interestAtRisk',
    );
    expect(move(withServer(cluster('2.15.3', 'limits', 1), 'n6', { version: '2.14.10' }))).toBe('crashDuringMove');
  });

  it('have every fault if a version is unknown', () => {
    expect(scale(withServer(cluster('2.14.10', 'interest', 2), 'n6', { version: null }), 4)).toBe(
      'refused: interestAtRisk',
    );
  });

  it('include one that does not respond, because it can come back', () => {
    const { presence } = modelOf([...six.poll(0), ...six.kill('n6').poll(100)], 200).servers.get(serverName('n6'))!;
    const withSilent = (version: string, replicas: number) =>
      withServer(cluster('2.15.3', 'limits', replicas), 'n6', { version, presence });
    expect(presence.kind).not.toBe('answering');
    expect(move(withSilent('2.14.10', 1))).toBe('crashDuringMove');
    expect(edit(withSilent('2.11.17', 2), { description: '"Orders"' })).toBe('crashAfterUpdate');
  });

  it.each([null, 'dev'])('may forget an updated stream, or thin a replica, if a version is %s', (version) => {
    const unknown = (retention: Retention) => withServer(cluster('2.15.3', retention, 1), 'n1', { version });
    expect(edit(unknown('limits'), { description: '"Orders"' })).toBe('crashAfterUpdate');
    const model = unknown('interest');
    const shared = { ...model.streams.get(stream)!, state: null };
    expect(thinningCauses(model, shared, { kept: 1, size: 3 })).toEqual(['newReplica', 'earlyWrite', 'restart']);
  });

  it('include one that an ordinary user knows only from the leaders', () => {
    const model = withServer(cluster('2.15.3', 'limits', 1), 'n6', { version: null, isByLeaders: true });
    expect([scale(model, 3), edit(model, { description: '"Orders"' })]).toEqual([
      'crashDuringScaling',
      'crashAfterUpdate',
    ]);
  });

  it.each([{ domain: domainName('edge') }, { jetstream: false }])('do not include one with %j', (elsewhere) => {
    expect(move(withServer(cluster('2.15.3', 'limits', 1), 'n6', { version: '2.10.7', ...elsewhere }))).toBe('safe');
  });
});

it.for([
  ['2.10.27', 1, ['earlyWrite']],
  ['2.10.27', 2, undefined],
  ['2.11.17', 1, undefined],
] as const)('on %s, scaling R%i to R3 names as the causes of a short replica: %j', ([version, replicas, causes]) => {
  const preflight = { kind: 'streamConfig', replicas, rest: '{"name":"S"}' } as const;
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'], preflight };
  const plan = planCommand(cluster(version, 'limits', replicas), { kind: 'streamScale', stream, replicas: 3 }, context);
  expect(plan.mayThinReplica).toEqual(causes);
});
