import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { worker } from '#testing/work-states.ts';
import { accountId, consumerPlace, domainName, peerId, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { departureFrom, planCommand } from './actions.ts';

const domain = domainName('');
const stream = streamKey(domain, accountId('APP'), streamName('S'));
const servers = ['n1', 'n2', 'n3'];

/** `S` is led by n1, and each of its servers has an R1 consumer of the server's name, as far as it has been read. */
function modelOn(version: string, read = servers, config = {}) {
  const cluster = servers
    .reduce((all, name) => all.withServer(name, { version }), aCluster())
    .withStream('S', servers, { config: true });
  const placements = servers.map((name) => {
    const group = { cluster: null, leader: serverName(name), replicas: [], raftGroup: null, leaderSince: null };
    const consumers = read.includes(name) ? [worker({ group: { ...group, desired: null } }, config, name)] : [];
    return cluster.changeStream('S', { consumers, consumerCount: 1 }).placementOf(name, 20);
  });
  return modelOf([...cluster.liveness(0), ...cluster.statsz(10), ...placements], 200);
}

function planIn(model: ClusterModel, command: Command) {
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'] };
  return planCommand(model, command, context);
}

const planOf = (command: Command, version: string, read = servers, config = {}) =>
  planIn(modelOn(version, read, config), command);

const lostBy = (command: Command, version: string) =>
  planOf(command, version).losesPositions?.map((key) => consumerPlace(key).name);

const n3 = serverName('n3');
const givenUp = { streams: 0, accounts: [] };

it.each<[string, Command, string, readonly string[] | undefined]>([
  ['removing a peer', { kind: 'streamPeerRemove', stream, server: n3 }, '2.15.3', ['n3']],
  [
    'removing a server',
    { kind: 'serverRemove', domain, target: { kind: 'server', name: n3 }, givenUp },
    '2.15.3',
    ['n3'],
  ],
  ['removing a peer on older servers', { kind: 'streamPeerRemove', stream, server: n3 }, '2.12.15', servers],
  ['scaling down on older servers', { kind: 'streamScale', stream, replicas: 1 }, '2.14.10', ['n2', 'n3']],
  ['scaling down on 2.15', { kind: 'streamScale', stream, replicas: 1 }, '2.15.3', undefined],
  ['scaling up', { kind: 'streamScale', stream, replicas: 5 }, '2.14.10', undefined],
  ['moving a replica', { kind: 'streamMove', stream, from: n3 }, '2.11.17', undefined],
])('%s names the consumers that can lose their position', (_, command, version, names) => {
  expect(lostBy(command, version)).toEqual(names);
});

it('counts an older server that does not respond', () => {
  const model = modelOn('2.15.3');
  const old = aCluster().withServer('n1').withServer('n3', { version: '2.14.10' });
  const silent = modelOf([...old.poll(0), ...old.kill('n3').poll(100)], 200).servers.get(n3)!;
  const mixed = { ...model, servers: new Map(model.servers).set(n3, silent) };
  expect(planIn(mixed, { kind: 'streamPeerRemove', stream, server: n3 }).losesPositions).toHaveLength(3);
});

it.each<[string, Command]>([
  ['scaling down', { kind: 'streamScale', stream, replicas: 1 }],
  ['removing a peer', { kind: 'streamPeerRemove', stream, server: n3 }],
])('the plan for %s has changed if a durable consumer that it did not name turns out to be at risk', (_, command) => {
  const plan = (read: string[], config = {}) => planOf(command, '2.14.10', read, config);
  expect(departureFrom(plan(servers), plan(servers))).toBeNull();
  expect(departureFrom(plan(['n1', 'n2']), plan(servers))).toBe('planChanged');
  expect(departureFrom(plan(['n1', 'n2'], { durable: false }), plan(servers, { durable: false }))).toBeNull();
});

it.each([
  { version: '2.12.15', size: 1, consumerOn: ['n1', 'n2'], isNamed: true },
  { version: '2.12.15', size: 2, consumerOn: ['n3'], isNamed: true },
  { version: '2.12.15', size: 2, consumerOn: ['n2', 'n3'], isNamed: false },
  { version: '2.15.3', size: 1, consumerOn: ['n1', 'n2'], isNamed: false },
])('cancelling the move of an R$size stream on $version names a consumer on $consumerOn: $isNamed', (one) => {
  const { version, size, consumerOn, isNamed } = one;
  const peers = servers.slice(0, size + 1);
  const cluster = servers
    .reduce((all, name) => all.withServer(name, { version }), aCluster())
    .withStream('S', peers, { config: true });
  const [leader = null, ...followers] = consumerOn.map(serverName);
  const replicas = followers.map((name) => ({
    name,
    peer: peerId(name),
    current: true,
    offline: false,
    active: 0,
    lag: 0,
    pending: false,
  }));
  const group = { cluster: null, leader, replicas, raftGroup: null, leaderSince: null, desired: null };
  const placements = peers.map((name) => {
    const consumers = consumerOn.includes(name) ? [worker({ group }, {}, 'C')] : [];
    const change = { consumers, consumerCount: consumers.length, replicas: size };
    return cluster.changeStream('S', change).placementOf(name, 20);
  });
  const model = modelOf([...cluster.liveness(0), ...cluster.statsz(10), ...placements], 200);
  const context = { readOnly: false, now: at(200), maxAge: defaultMaxAge, apiPrefix: () => ['$JS', 'API'] };
  const { losesPositions = [] } = planCommand(model, { kind: 'streamCancelMove', stream }, context);
  expect(losesPositions.map((key) => consumerPlace(key).name)).toEqual(isNamed ? ['C'] : []);
});
