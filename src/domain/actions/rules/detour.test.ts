import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { planSpread } from '#domain/actions/spread/spread.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { evacuation, streamsOnDetour } from '#domain/actions/evacuation/plan.ts';
import { CopyRisks, scaling } from '#domain/actions/preconditions/copy-risk.ts';
import { planCommand } from './actions.ts';

const [domain, account, n1] = [domainName(''), accountId('APP'), serverName('n1')];
const stream = streamKey(domain, account, streamName('S'));
const names = ['n1', 'n2', 'n3', 'n4'];
const move = { kind: 'streamMove', stream, from: n1 } as const;
const queue = { retention: 'workqueue' } as const;
const interest = { retention: 'interest' } as const;

/** Three streams of 100 messages and 1,024 bytes, in an account that Conclave can edit. */
function cluster(version: string, config: Partial<ReportedStreamConfig> = {}, on = ['n1']): ClusterModel {
  const servers = names.reduce((all, name) => all.withServer(name, { version, tags: [name] }), aCluster());
  const full = ['S', 'T', 'U'].reduce((all, name) => all.withStream(name, on, { config: true }), servers);
  const model = modelOf(full.poll(0), 200);
  return {
    ...model,
    accounts: new Map([[account, { ...model.accounts.get(account)!, access: 'connection' }]]),
    streams: new Map([...model.streams].map(([key, one]) => [key, { ...one, config: { ...one.config!, ...config } }])),
  };
}

const planOf = (model: ClusterModel, command: Command = move) =>
  planCommand(model, command, {
    readOnly: false,
    now: at(200),
    maxAge: defaultMaxAge,
    apiPrefix: () => ['$JS', 'API'],
  });

function way(model: ClusterModel, command?: Command): string {
  const { permit, backsUp, detour } = planOf(model, command);
  return permit.kind === 'refused'
    ? `refused: ${permit.reason}`
    : [detour && 'detour', backsUp && 'backup'].filter(Boolean).join(' with ') || 'direct';
}

it.each([
  ['2.15.3', interest, 'detour'],
  ['2.15.3', { ...interest, maxMessages: 200, maxBytes: 2048 }, 'detour'],
  ['2.15.3', { ...interest, maxMessages: 199 }, 'refused: interestAtRisk'],
  ['2.15.3', { ...interest, maxBytes: 2047 }, 'refused: interestAtRisk'],
  ['2.15.3', { ...interest, maxMessagesPerSubject: 1000 }, 'refused: interestAtRisk'],
  ['2.15.3', { ...interest, sealed: true }, 'refused: interestAtRisk'],
  ['2.15.3', {}, 'direct'],
  ['2.14.10', interest, 'detour with backup'],
  ['2.10.8', interest, 'refused: interestAtRisk'],
])('on %s, an R1 stream with %j moves by %s, also in runs', (version, config, expected) => {
  const model = cluster(version, config);
  expect(way(model)).toBe(expected);
  const rows = evacuationClusterOf(model);
  const hasDetours = [streamsOnDetour(evacuation(rows, n1, domain, null).rows), planSpread(rows).detours].map(
    ({ length }) => length > 0,
  );
  expect(hasDetours).toEqual(Array(2).fill(expected === 'detour'));
});

it('a plan with a detour gives no command to run by hand, and the servers may not evacuate its stream', () => {
  const model = cluster('2.15.3', interest);
  expect(planOf(model)).toMatchObject({ cli: '', olderCli: '' });
  expect(way(model, { kind: 'serverEvacuate', domain, server: n1 })).toBe('refused: interestAtRisk');
});

it.each([
  [{ discard: 'new', maxMessages: 9 }, 'refused: overLimit'],
  [{ discard: 'new', maxBytes: 99 }, 'refused: overLimit'],
  [{ discard: 'new', maxMessages: 10, maxBytes: 100 }, 'direct'],
  [{ discard: 'old', maxMessages: 9 }, 'direct'],
] as const)('a stream of 10 messages and 100 bytes with %j gets a new replica: %s', (config, expected) => {
  const model = withRow(cluster('2.15.3', config, ['n1', 'n2']), ({ state }) => ({
    state: { ...state!, messages: 10, bytes: 100 },
  }));
  const row = model.streams.get(stream)!;
  const scale = (size: number) => new CopyRisks(model.servers.values(), []).of(row, scaling(row, size));
  expect([way(model), scale(3), scale(1)]).toEqual([expected, expected === 'direct' ? null : 'overLimit', null]);
});

it.each([
  ['2.14.10', 'detour'],
  ['2.11.17', 'detour'],
  ['2.10.27', 'detour'],
  ['2.9.10', 'refused: interestAtRisk'],
])('on %s, an R2 interest stream moves by %s', (version, expected) => {
  expect(way(cluster(version, interest, ['n1', 'n2']))).toBe(expected);
});

it.each(['2.15.3', '2.12.15'])(
  'on %s, a replica of an R3 interest stream moves by a detour, and only a follower can do without',
  (version) => {
    const ways = (config: Partial<ReportedStreamConfig>) =>
      ['n1', 'n2'].map((from) =>
        way(cluster(version, config, ['n1', 'n2', 'n3']), { ...move, from: serverName(from) }),
      );
    expect(ways(interest)).toEqual(['detour', 'detour']);
    expect(ways({ ...interest, sealed: true })).toEqual(['refused: interestAtRisk', 'direct']);
  },
);

it('a replicated stream needs room for the removed messages that a new replica replays', () => {
  const wayWith = (config: Partial<ReportedStreamConfig>, removed: number, on = ['n1', 'n2']) =>
    way(
      withRow(cluster('2.15.3', { ...interest, ...config }, on), ({ state }) => ({
        state: { ...state!, lastSeq: 100 + removed },
      })),
    );
  const refused = 'refused: interestAtRisk';
  expect([wayWith({ maxMessages: 300 }, 200), wayWith({ maxMessages: 300 }, 201)]).toEqual(['detour', refused]);
  expect([wayWith({ maxMessages: 70_000 }, 1e6), wayWith({ maxMessages: 300 }, 1e6, ['n1'])]).toEqual([
    'detour',
    'detour',
  ]);
  expect([wayWith({ maxBytes: 9e6 }, 1), wayWith({ maxBytes: 8e6 }, 1)]).toEqual(['detour', refused]);
});

function withRow(model: ClusterModel, change: (row: StreamModel) => Partial<StreamModel>): ClusterModel {
  const row = model.streams.get(stream)!;
  return { ...model, streams: new Map([[stream, { ...row, ...change(row) }]]) };
}

it('a replica of an R3 interest stream does not move while another is down', () => {
  const withOneDown = (config: Partial<ReportedStreamConfig>) =>
    withRow(cluster('2.14.10', config, ['n1', 'n2', 'n3']), ({ replicas }) => ({
      replicas: replicas.map((one) => (one.server === 'n3' ? { ...one, presence: { kind: 'neverHeard' } } : one)),
    }));
  expect([way(withOneDown(interest)), way(withOneDown({}))]).toEqual(['refused: othersIncomplete', 'direct']);
});

it.each([
  ['2.14.10', interest, 1, true],
  ['2.14.10', interest, 2, true],
  ['2.14.10', interest, 3, false],
  ['2.14.10', {}, 2, false],
  ['2.15.3', interest, 2, false],
  ['2.11.17', queue, 1, true],
  ['2.12.15', queue, 1, false],
])('on %s with %j, cancelling the move of an R%i stream can remove messages: %s', (version, config, size, removes) => {
  const model = withRow(cluster(version, config, names.slice(0, size + 1)), () => ({ configuredReplicas: size }));
  const plan = planOf(model, { kind: 'streamCancelMove', stream });
  expect([plan.permit.kind, plan.removes]).toEqual(['allowed', removes ? { atLeast: 0, atMost: null } : undefined]);
});

it('scaling up takes a detour also if the replicas that stay are a quorum, and does without if it cannot', () => {
  const takesDetour = (config: Partial<ReportedStreamConfig>, size: number) => {
    const { servers, accounts, streams } = cluster('2.15.3', config, ['n1', 'n2']);
    const [risks, row] = [new CopyRisks(servers.values(), accounts.values()), streams.get(stream)!];
    return [risks.takesDetour(row, scaling(row, size)), risks.of(row, scaling(row, size))];
  };
  expect(takesDetour(interest, 3)).toEqual([true, null]);
  expect(takesDetour({ ...interest, sealed: true }, 3)).toEqual([false, null]);
});

it.each([
  ['2.15.4', ['n1', 'n2'], true],
  ['2.15.4', ['n1', 'n2', 'n3'], false],
  ['2.14.11', ['n1', 'n2'], false],
])('on %s, scaling an interest stream from %s to one replica takes a detour: %s', (version, on, isTaken) => {
  const { servers, accounts, streams } = cluster(version, interest, on);
  const [risks, row] = [new CopyRisks(servers.values(), accounts.values()), streams.get(stream)!];
  expect([risks.takesDetour(row, scaling(row, 1)), risks.of(row, scaling(row, 1))]).toEqual([isTaken, null]);
  const behind = { ...row, replicas: row.replicas.map((one) => ({ ...one, store: { kind: 'unknown' } as const })) };
  expect(risks.takesDetour(behind, scaling(behind, 1))).toBe(false);
  expect(risks.of(behind, scaling(behind, 1))).toBe(isTaken ? 'needsBackup' : null);
});
