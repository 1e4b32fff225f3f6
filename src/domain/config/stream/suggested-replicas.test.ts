import { expect, it } from 'vitest';
import { aServer } from '#testing/asset-config/cluster.ts';
import { clusterName, domainName, streamName } from '#domain/base/ids.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import type { AccountLimits, Limits, StreamContext } from './context.ts';
import { streamConfig } from './fields.ts';
import { suggestedReplicas } from './suggested-replicas.ts';

const unknown: StreamContext = { version: null, streams: [], limits: null, room: null, edited: null };

function onServers(count: number, limits: Limits | null = null): StreamContext {
  const servers = ['a', 'b', 'c', 'd', 'e']
    .slice(0, count)
    .map((zone, index) => aServer({ name: `n${index + 1}`, tags: [`az:${zone}`], leads: index === 0, totals: {} }));
  const room = { fit: placementContext(servers), domain: domainName(''), cluster: clusterName('C1') };
  return { ...unknown, limits, room };
}

const open: AccountLimits = {
  maxMemory: 'unlimited',
  maxStorage: 'unlimited',
  maxStreams: 'unlimited',
  maxConsumers: 'unlimited',
  maxAckPending: 'unlimited',
  memoryMaxStreamBytes: 'unlimited',
  storageMaxStreamBytes: 'unlimited',
  maxBytesRequired: false,
};
const tiers = (...all: readonly (readonly [number, AccountLimits])[]): Limits => ({
  kind: 'tiered',
  tiers: new Map(all),
});
const replicated = [{ name: streamName('A'), config: streamConfig({ name: 'A', replicas: 3 }) }];

it.each<[string, StreamContext, number, number]>([
  ['five servers', onServers(5), 5, 3],
  ['three servers', onServers(3), 3, 3],
  ['two servers', onServers(2), 2, 1],
  ['an account with only an R1 tier', onServers(5, tiers([1, open])), 5, 1],
  ['an account with only an R5 tier', onServers(5, tiers([5, open])), 5, 5],
  [
    'an R3 tier that has all its streams',
    { ...onServers(5, tiers([1, open], [3, { ...open, maxStreams: 1 }])), streams: replicated },
    5,
    1,
  ],
  ['a tenant that knows one server', unknown, 1, 1],
  ['a tenant that knows three servers', unknown, 3, 3],
  ['a tenant with an R3 stream', { ...unknown, streams: replicated }, 1, 3],
  ['a tenant with an R3 tier', { ...unknown, limits: tiers([1, open], [3, open]) }, 1, 3],
])('the replicas of a new stream: %s', (_, context, knownServers, replicas) => {
  expect(suggestedReplicas(context, knownServers)).toBe(replicas);
});
