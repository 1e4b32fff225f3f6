import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { maxBackupBytes } from '#domain/base/files.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { emptyComparison, type ConfigComparison } from '#domain/config/schema/compare-config.ts';
import { planSpread } from '#domain/actions/spread/spread.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { departureFrom, planCommand } from './actions.ts';

const [domain, n1] = [domainName(''), serverName('n1')];
const stream = streamKey(domain, accountId('APP'), streamName('S'));
const names = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const six = aCluster().withServers(...names);

type Retention = 'limits' | 'interest' | 'workqueue';

/** Six servers, of which the first hold these streams. */
function cluster(version: string, retention: Retention, replicas: number, streams = ['S']): ClusterModel {
  const servers = names.reduce((all, name) => all.changeServer(name, { version }), six);
  const spec = { config: true, retention };
  const full = streams.reduce((all, name) => all.withStream(name, names.slice(0, replicas), spec), servers);
  return modelOf(full.poll(0), 200);
}

function withServer(model: ClusterModel, name: string, change: Partial<ServerModel>): ClusterModel {
  const server = model.servers.get(serverName(name))!;
  return { ...model, servers: new Map(model.servers).set(server.name, { ...server, ...change }) };
}

/** The refusal, or whether the change needs a backup. Conclave has no connection to the account, and cannot take one. */
function verdict(model: ClusterModel, command: Command, preflight: PreflightResult = { kind: 'nothing' }): string {
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'], preflight };
  const { permit, backsUp } = planCommand(model, command, context);
  if (permit.kind === 'allowed') return 'safe';
  return backsUp && permit.reason === 'backupNeedsConnection' ? 'needsBackup' : `refused: ${permit.reason}`;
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
    ['2.14.10', 'interest', 3, 'refused: interestAtRisk'],
    ['2.14.10', 'interest', 2, 'refused: interestAtRisk'],
    ['2.9.10', 'interest', 1, 'refused: interestAtRisk'],
    ['2.12.15', 'limits', 1, 'needsBackup'],
    ['2.10.9', 'workqueue', 1, 'needsBackup'],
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
    ['2.15.3', 'interest', 2, 1, 'needsBackup'],
    ['2.15.3', 'limits', 2, 1, 'safe'],
    ['2.14.10', 'interest', 2, 1, 'safe'],
    ['2.15.3', 'limits', 1, 3, 'safe'],
    ['2.14.10', 'interest', 1, 3, 'needsBackup'],
    ['2.12.1', 'interest', 2, 5, 'safe'],
    ['2.12.2', 'limits', 3, 1, 'safe'],
    ['2.11.17', 'limits', 1, 3, 'needsBackup'],
    ['2.10.27', 'limits', 1, 2, 'needsBackup'],
    ['2.10.27', 'limits', 2, 5, 'needsBackup'],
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
    expect(edit(cluster('2.14.10', 'limits', 1), placed)).toBe('needsBackup');
  });

  it.each([1, 2, 3])('takes any other edit of an R%i stream as it is, also where a crash forgets it', (replicas) => {
    expect(edit(cluster('2.11.17', 'limits', replicas), { description: '"Orders"' })).toBe('safe');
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
    expect(move(withServer(cluster('2.15.3', 'limits', 1), 'n6', { version: '2.14.10' }))).toBe('needsBackup');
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
    expect(move(withSilent('2.14.10', 1))).toBe('needsBackup');
    expect(edit(withSilent('2.11.17', 2), { description: '"Orders"' })).toBe('safe');
  });

  it.each([null, 'dev'])('take an ordinary edit without a word if a version is %s', (version) => {
    const unknown = (retention: Retention) => withServer(cluster('2.15.3', retention, 1), 'n1', { version });
    expect(edit(unknown('limits'), { description: '"Orders"' })).toBe('safe');
  });

  it('include one that an ordinary user knows only from the leaders', () => {
    const model = withServer(cluster('2.15.3', 'limits', 1), 'n6', { version: null, isByLeaders: true });
    expect([scale(model, 3), edit(model, { description: '"Orders"' })]).toEqual(['needsBackup', 'safe']);
  });

  it.each([{ domain: domainName('edge') }, { jetstream: false }])('do not include one with %j', (elsewhere) => {
    expect(move(withServer(cluster('2.15.3', 'limits', 1), 'n6', { version: '2.10.7', ...elsewhere }))).toBe('safe');
  });
});

function planScaling(model: ClusterModel, replicas: number, newHolders: readonly string[] = []) {
  const preflight = { kind: 'streamConfig', replicas: sizeIn(model), rest: '{"name":"S"}' } as const;
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'], preflight };
  return planCommand(model, { kind: 'streamScale', stream, replicas }, { ...context, newHolders });
}

describe('a change that needs a backup', () => {
  function scaleUp(version: string | null, access: 'prefix' | 'connection', storage: 'file' | 'memory', bytes: number) {
    const model = withServer(cluster('2.15.3', 'limits', 1), 'n6', { version });
    const row = model.streams.get(stream)!;
    const changed = { ...row, config: { ...row.config!, storage }, state: { ...row.state!, bytes } };
    const accounts = new Map([...model.accounts].map(([id, account]) => [id, { ...account, access }]));
    return planScaling({ ...model, accounts, streams: new Map([[stream, changed]]) }, 3);
  }

  it.each([
    ['2.14.10', 'connection', 'file', maxBackupBytes, null],
    ['2.14.10', 'prefix', 'file', 1, 'backupNeedsConnection'],
    ['2.14.10', 'connection', 'file', maxBackupBytes + 1, 'backupTooLarge'],
    ['2.14.10', 'connection', 'memory', 1, 'backupInMemory'],
    [null, 'connection', 'memory', 1, null],
  ] as const)('on %s by %s, in %s with %d bytes, is refused for %s', (version, access, storage, bytes, reason) => {
    const { permit, backsUp, cli } = scaleUp(version, access, storage, bytes);
    expect([permit.kind === 'refused' ? permit.reason : null, backsUp]).toEqual([reason, true]);
    expect(cli).toContain('stream edit');
  });

  it('is not sent if it was confirmed without one', () => {
    const plan = scaleUp('2.14.10', 'connection', 'file', 1);
    const { command, basis } = plan;
    expect([departureFrom(plan, plan), departureFrom({ command, basis }, plan)]).toEqual([null, 'planChanged']);
  });
});

it.each([
  ['2.14.10', 1, 'n1', { kind: 'refused', reason: 'replicaYoung' }],
  ['2.14.10', 1, 'n2', { kind: 'allowed' }],
  ['2.14.10', 2, 'n1', { kind: 'allowed' }],
  ['2.15.3', 1, 'n1', { kind: 'allowed' }],
])('on %s, scaling down to R%i while the replica on %s is new: %j', (version, replicas, server, permit) => {
  expect(planScaling(cluster(version, 'limits', 3), replicas, [server]).permit).toEqual(permit);
});
