import { expect, it } from 'vitest';
import { aCluster, at } from '../../../testing/builders';
import { modelOf } from '../../../testing/replay';
import { accountId, domainName, serverName, streamKey, streamName } from '../../base/ids';
import { realSettingsKey } from '../../base/temporary-settings';
import type { ClusterModel, ConsumerModel } from '../../cluster/model/cluster-model';
import type { ReportedStreamConfig } from '../../replies/jsz';
import { planSpread } from '../balance/spread';
import { defaultMaxAge } from '../commands/action';
import type { Command } from '../commands/command';
import { evacuationClusterOf } from '../evacuation/evacuation';
import { evacuation, streamsOnDetour } from '../evacuation/plan';
import { isPlanStillValid, planCommand } from './actions';

const [domain, account, n1] = [domainName(''), accountId('APP'), serverName('n1')];
const stream = streamKey(domain, account, streamName('S'));
const names = ['n1', 'n2', 'n3', 'n4'];
const move = { kind: 'streamMove', stream, from: n1 } as const;
const interest = { retention: 'interest' } as const;

/** Three R1 streams of 100 messages and 1,024 bytes on `n1`, in an account that Conclave can edit. */
function cluster(version: string, config: Partial<ReportedStreamConfig> = {}): ClusterModel {
  const servers = names.reduce((all, name) => all.withServer(name, { version, tags: [name] }), aCluster());
  const full = ['S', 'T', 'U'].reduce((all, name) => all.withStream(name, ['n1'], { config: true }), servers);
  const model = modelOf(full.poll(0), 200);
  return {
    ...model,
    accounts: new Map([[account, { ...model.accounts.get(account)!, access: 'prefix' }]]),
    streams: new Map([...model.streams].map(([key, one]) => [key, { ...one, config: { ...one.config!, ...config } }])),
  };
}

function withConsumer(model: ClusterModel, config: object): ClusterModel {
  const rows = [{ config: { durable: true, replicas: 0, other: {}, ...config } } as ConsumerModel];
  return { ...model, consumersByStream: new Map([[stream, { rows, sources: [] }]]) };
}

const planOf = (model: ClusterModel, command: Command = move) =>
  planCommand(model, command, {
    readOnly: false,
    now: at(200),
    maxAge: defaultMaxAge,
    apiPrefix: () => ['$JS', 'API'],
  });

function way(model: ClusterModel, command?: Command): string {
  const { permit, risk, detour } = planOf(model, command);
  return permit.kind === 'refused' ? `refused: ${permit.reason}` : (detour ?? risk ?? 'direct');
}

it.each([
  ['2.15.3', interest, 'limitsRetention'],
  ['2.15.3', { ...interest, maxMessages: 200, maxBytes: 2048 }, 'limitsRetention'],
  ['2.15.3', { ...interest, maxMessages: 199 }, 'refused: interestAtRisk'],
  ['2.15.3', { ...interest, maxBytes: 2047 }, 'refused: interestAtRisk'],
  ['2.15.3', { ...interest, maxMessagesPerSubject: 1000 }, 'refused: interestAtRisk'],
  ['2.15.3', { ...interest, sealed: true }, 'refused: interestAtRisk'],
  ['2.15.3', {}, 'direct'],
  ['2.14.10', interest, 'secondReplica'],
  ['2.12.3', {}, 'secondReplica'],
  ['2.12.2', {}, 'crashDuringMove'],
  ['2.12.3', { other: { metadata: { [realSettingsKey]: '{"replicas":1}' } } }, 'crashDuringMove'],
  ['2.11.17', {}, 'crashDuringMove'],
])('on %s, an R1 stream with %j moves by %s, also in runs', (version, config, expected) => {
  const model = cluster(version, config);
  expect(way(model)).toBe(expected);
  const rows = evacuationClusterOf(model);
  const detour = ['limitsRetention', 'secondReplica'].find((one) => one === expected);
  expect(streamsOnDetour(evacuation(rows, n1, domain, null).rows)[0]?.detour).toBe(detour);
  expect(planSpread(rows).detours[0]?.detour).toBe(detour);
});

it('a plan with a detour gives no command to run by hand, and the servers may not evacuate its stream', () => {
  const model = cluster('2.15.3', interest);
  expect(planOf(model)).toMatchObject({ cli: '', olderCli: '' });
  expect(way(model, { kind: 'serverEvacuate', domain, server: n1 })).toBe('refused: interestAtRisk');
});

it('a second replica is no way to a tag, or for a consumer that would stay behind', () => {
  const model = cluster('2.14.10');
  expect(way(model, { ...move, tag: 'n2' })).toBe('crashDuringMove');
  expect([{}, { replicas: 1 }, { durable: false }].map((config) => way(withConsumer(model, config)))).toEqual([
    'secondReplica',
    'crashDuringMove',
    'crashDuringMove',
  ]);
});

it('a move that was confirmed with a detour is not sent with a risk', () => {
  const model = cluster('2.14.10');
  expect(isPlanStillValid(planOf(model), planOf(withConsumer(model, { replicas: 1 })))).toBe(false);
});
