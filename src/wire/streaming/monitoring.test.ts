import { expect, it } from 'vitest';
import { limitsOfChannel } from '#domain/streaming/system/limits.ts';
import { processesOf } from '#domain/streaming/system/processes.ts';
import recorded from '#wire/fixtures/streaming.json';
import { monitorPaths, readChannelPage, readChannelz, readServerz, readStorez } from './monitoring.ts';
import { readHeartbeat, readListeners } from './presence.ts';

const bytesOf = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const { active, standby, channelsz, connz } = recorded;

it('tells an active server from a standby, which has no cluster id', () => {
  expect(readServerz(bytesOf(active.serverz))).toMatchObject({ clusterId: 'test-cluster', role: 'active' });
  expect(readServerz(bytesOf(standby.serverz))).toMatchObject({ clusterId: null, role: 'standby' });
});

it('does not take a server that is still starting for an active one', () => {
  expect(readServerz(bytesOf({ ...standby.serverz, state: 'STANDALONE' }))).toMatchObject({ role: 'unknown' });
  expect(readServerz(bytesOf({ ...active.serverz, state: 'STANDALONE' }))).toMatchObject({ role: 'active' });
});

it("fills in a standby's limits as the active server has", () => {
  expect(standby.storez.limits).not.toEqual(active.storez.limits);
  expect(readStorez(bytesOf(standby.storez))).toEqual(readStorez(bytesOf(active.storez)));
});

it.each([
  ['a.b', { maxMessages: 30, maxAge: 4800 * 3_600_000 }],
  ['a.c', { maxMessages: 30, maxSubscriptions: 7 }],
  ['a.d', { maxMessages: 0 }],
  ['b', { maxMessages: 50, maxAge: 0 }],
])('gives the channel %s the limits of the narrowest pattern', (channel, limits) => {
  expect(limitsOfChannel(readStorez(bytesOf(active.storez))!, channel)).toMatchObject(limits);
});

it('reads durables, and splits the name of a durable queue group at its first colon', () => {
  const position = { isOffline: true, lastSent: 5, pending: 2 };
  const subscriptions = [
    { ...position, clientId: 'billing', durable: 'bills', queue: null },
    { ...position, durable: 'jobs', queue: 'pool:1' },
  ];
  const channels = [{ name: 'a.b', messages: 9, firstSeq: 1, lastSeq: 9, subscriptions }];
  expect(readChannelPage(bytesOf(channelsz))).toMatchObject({ total: 1, channels });
});

it('refuses other responses, and a sequence that would be rounded', () => {
  expect(readServerz(new TextEncoder().encode('<html>'))).toBeNull();
  expect(readServerz(bytesOf(connz))).toBeNull();
  expect(readChannelz(bytesOf({ ...channelsz.channels[0], last_seq: 2 ** 53 }))).toBeNull();
});

it("keeps a channel's name within its parameter", () => {
  expect(new URL(monitorPaths.channel('a&subs=0#'), 'http://stan').searchParams.get('channel')).toBe('a&subs=0#');
});

it('reads a heartbeat, and nothing else on its subject', () => {
  const heartbeat = readHeartbeat('_STAN.ft.test-cluster.east', Buffer.from(recorded.heartbeat, 'hex'));
  expect(heartbeat).toMatchObject({ clusterId: 'test-cluster', group: 'east', serverId: active.serverz.server_id });
  expect(heartbeat?.activeSince).toBeGreaterThan(Date.parse(active.serverz.start_time));
  expect(heartbeat?.activeSince).toBeLessThan(Date.parse(active.serverz.now));
  expect(readHeartbeat('_STAN.ft.test-cluster.east', bytesOf('hello'))).toBeNull();
});

it('finds one server among its connections, with its group and patterns', () => {
  expect(processesOf(readListeners(bytesOf(connz))!)).toMatchObject([
    { name: 'east-1', isEmbedded: true, isActive: true, group: 'east', patterns: ['a.>', 'a.c', 'a.d'] },
  ]);
});
