import { expect, it } from 'vitest';
import { localMs as at } from '#domain/base/time.ts';
import { assembleSystem } from './assemble-system.ts';
import type {
  HeartbeatFacts,
  MonitoredServer,
  MonitorFacts,
  PingFacts,
  ProcessFacts,
  StreamingFacts,
} from './facts.ts';
import type { MonitorFailure } from './system.ts';

const limits = { maxMessages: 0, maxBytes: 0, maxAge: 0, maxSubscriptions: 0, maxInactivity: 0 };
const storeWith = (...patterns: readonly string[]) => ({
  ...{ type: 'FILE', maxChannels: 0, limits },
  channelLimits: patterns.map((pattern) => ({ pattern, limits })),
});

function monitor(name: string, role: 'active' | 'standby', server: Partial<MonitoredServer> = {}): MonitorFacts {
  return {
    ...{ url: `http://${name}`, failure: null },
    listing: role === 'active' ? { serverId: name, at: at(9000), isComplete: true, channels: [] } : null,
    server: {
      ...{ clusterId: role === 'active' ? 'shop' : null, serverId: name, version: '0.25.6', role, clients: 0 },
      ...{ isFaultTolerant: true, firstAt: at(1000), at: at(9000), store: storeWith(), embedded: { id: name, name } },
      ...server,
    },
  };
}

const failing = (facts: MonitorFacts, kind: MonitorFailure) => ({ ...facts, failure: { kind, since: at(9500) } });
const ping = (result: PingFacts['result']) => ({ result, since: at(9500), responders: Number(result === 'replied') });

const beat = (serverId: string, firstAt: number, last: number): HeartbeatFacts => ({
  ...{ clusterId: 'shop', group: 'ft', serverId, activeSince: null },
  ...{ firstAt: at(firstAt), at: at(last), hasCeased: false },
});

const listed = (name: string, isActive: boolean): ProcessFacts => ({
  ...{ key: name, clusterId: 'shop', natsServerId: name, isEmbedded: true, name, isActive },
  ...{ group: 'ft', patterns: [], at: at(9000), loss: null },
});

const [a, b] = [monitor('a', 'active'), monitor('b', 'standby')];
const healthy: StreamingFacts = {
  address: { name: 'legacy', clusterId: 'shop', urls: [], monitors: [] },
  watchedSince: at(1000),
  link: { state: 'live', since: at(1000), problem: null, hasConnected: true },
  ...{ ping: ping('replied'), vacantAt: null, heartbeats: [], processes: null, monitors: [a, b] },
};
const vacant = { ping: ping('noResponders'), vacantAt: at(9500) };
const cutOff = (since: number) =>
  ({ ping: null, link: { ...healthy.link, state: 'reconnecting', since: at(since) } }) as const;
const assemble = (change: Partial<StreamingFacts>) => assembleSystem({ ...healthy, ...change }, null, at(10_000));

it.each<[string, Partial<StreamingFacts>, string]>([
  [
    'all sources',
    { heartbeats: [beat('a', 1000, 9000)], processes: [listed('a', true), listed('b', false)] },
    'served: a active, b standby',
  ],
  ['only pings', { monitors: [] }, 'served: '],
  ['a crash that only the ping has noticed', vacant, 'onlyStandbys: a gone, b standby'],
  ['a freeze', { ping: ping('silence'), monitors: [failing(a, 'silent'), b] }, 'activeFrozen: a frozen, b standby'],
  [
    'a freeze whose route has been dropped',
    { ...vacant, monitors: [failing(a, 'silent'), b] },
    'activeFrozen: a frozen, b standby',
  ],
  [
    'a crash while somebody listens to everything',
    { ping: ping('silence'), monitors: [failing(a, 'unreachable'), b] },
    'onlyStandbys: a gone, b standby',
  ],
  [
    'a closed port of a server that still sends heartbeats',
    { heartbeats: [beat('a', 1000, 9900)], monitors: [failing(a, 'unreachable'), b] },
    'served: a active, b standby',
  ],
  [
    'a takeover before the connections are listed again',
    {
      vacantAt: at(9500),
      monitors: [],
      heartbeats: [beat('b', 9900, 9900)],
      processes: [listed('a', true), listed('b', false)],
    },
    'served: a gone, b standby',
  ],
  [
    'heartbeats one after the other',
    { monitors: [], heartbeats: [beat('a', 1000, 8000), beat('b', 9500, 9500)] },
    'served: b active',
  ],
  [
    'heartbeats at the same time',
    { monitors: [], heartbeats: [beat('a', 1000, 9900), beat('b', 9500, 9500)] },
    'twoActive: a active, b active',
  ],
  [
    'a standby on an external server that took over and crashed between two of its reports',
    {
      ...vacant,
      monitors: [failing(b, 'unreachable')],
      processes: [{ ...listed('10.0.0.2:4000', true), isEmbedded: false, at: at(9200) }],
    },
    'noServers: b gone',
  ],
  [
    'a takeover that is reported before the crash',
    { monitors: [a, monitor('b', 'active', { firstAt: at(9500), at: at(9500) })] },
    'served: a unknown, b active',
  ],
  [
    'two servers that were active in their only poll',
    { monitors: ['a', 'b'].map((name) => monitor(name, 'active', { firstAt: at(9010) })) },
    'served: a active, b active',
  ],
  ['two active servers', { monitors: [a, monitor('b', 'active')] }, 'twoActive: a active, b active'],
  ['a connection that has just been lost', { ...cutOff(9900), monitors: [] }, 'unknown: '],
  ['no connection', { ...cutOff(5000), monitors: [] }, 'noServers: '],
  ['reports from before a pause', { ping: null, watchedSince: at(9900) }, 'unknown: a unknown, b unknown'],
  ['another cluster id', { ...vacant, address: { ...healthy.address, clusterId: 'other' } }, 'wrongClusterId: '],
])('shows %s', (_, change, expected) => {
  const { service, members } = assemble(change);
  const roles = members.map(({ name, role }) => `${name} ${role}`).join(', ');
  expect(`${service.kind === 'unserved' ? service.reason : service.kind}: ${roles}`).toBe(expected);
});

it('keeps the time since which the service is as it is', () => {
  const first = assemble({});
  expect(assembleSystem(healthy, first, at(11_000)).service.since).toBe(10_000);
  expect(assembleSystem({ ...healthy, ...vacant }, first, at(11_000)).service.since).toBe(11_000);
});

it('keeps a stopped partition, and then calls the channels incomplete', () => {
  const east = monitor('east', 'active', { store: storeWith('e.>') });
  const west = monitor('west', 'active', { store: storeWith('w.>') });
  expect(assemble({ monitors: [east, west] })).toMatchObject({
    service: { kind: 'served' },
    channels: { isComplete: true },
  });
  expect(assemble({ monitors: [east, failing(west, 'unreachable')] })).toMatchObject({
    partitions: [
      { member: 'east', isServed: true },
      { member: 'west', patterns: ['w.>'], isServed: false },
    ],
    channels: { isComplete: false },
  });
});

it('calls the channels incomplete if more servers reply than have listed theirs', () => {
  expect(assemble({ ping: { ...ping('replied'), responders: 2 } }).channels?.isComplete).toBe(false);
});
