import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { work } from '#testing/work-states.ts';
import { accountId, domainName, serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import { assembleAccountUsage } from './account-usage.ts';

const id = accountId('APP');
const limits = { maxStorage: 100, maxMemory: 0 };

const report = (name: string, domain: string, storage: number, apiRequests: number) => ({
  server: { name: serverName(name), domain: domainName(domain), version: '2.15.3' } as ServerInfo,
  accounts: [{ id, name: 'APP', storage, memory: 0, apiRequests, apiErrors: 0, ...limits }],
});

it('domains are added up, servers are not, and each domain has only the limits that its own API reported', () => {
  const usage = { storage: 0, memory: 0, reservedStorage: 0, reservedMemory: 0, streams: 2 };
  const tiers = [{ tier: null, ...limits, ...usage, maxStreams: 5, maxConsumers: 5 }];
  const [account] = assembleAccountUsage({
    model: { accounts: new Map(), servers: new Map(), streams: new Map() },
    jetStream: [report('n1', '', 30, 9), report('restarted', '', 0, 0), report('leaf', 'edge', 4, 1)],
    traffic: [],
    info: (_account, domain) => (domain === '' ? { at: localMs(7), tiers } : null),
    claims: () => null,
  });
  expect(account?.jetStream).toMatchObject({
    ...{ storage: 34, apiRequests: 10, streams: null, consumers: null },
    quotas: [
      { domain: '', storage: { used: 30, limit: 100 }, streams: { used: 2, limit: 5 }, infoAt: 7 },
      { domain: 'edge', storage: { used: 4, limit: 100 }, streams: { used: null, limit: null }, infoAt: null },
    ],
  });
});

it('an account with streams has unknown usage, not none, while only servers without JetStream respond', () => {
  const counts = { connections: 1, leafNodes: 0, subscriptions: 0, slowConsumers: 0 };
  const statz = { id, name: 'APP', ...counts, inMessages: 0, outMessages: 0, inBytes: 0, outBytes: 0 };
  const { server } = report('hub', '', 0, 0);
  const [account] = assembleAccountUsage({
    model: modelOf(aCluster().withServers('leaf').withStream('S', ['leaf']).poll(0), 10),
    jetStream: [{ server, accounts: [] }],
    traffic: [{ server, accounts: [statz] }],
    info: () => null,
    claims: () => null,
  });
  expect(account?.jetStream).toMatchObject({ storage: null, memory: null, apiRequests: null, quotas: [] });
});

it('reservations are known from the streams, for each replica, without the account’s API', () => {
  const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).withStream('UP', ['n2']);
  const limits = { S: { config: { maxBytes: 30 } }, UP: { config: { maxBytes: 7, storage: 'memory' } } } as const;
  const { observations } = work(limits, cluster)(0, 0);
  const [account] = assembleAccountUsage({
    model: modelOf(observations, 100),
    jetStream: [report('n1', '', 0, 0)],
    traffic: [],
    info: () => null,
    claims: () => null,
  });
  expect(account?.jetStream?.quotas).toMatchObject([{ reservedStorage: 90, reservedMemory: 7 }]);
});
