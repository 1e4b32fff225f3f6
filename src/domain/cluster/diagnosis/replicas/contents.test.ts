import { describe, expect, it } from 'vitest';
import type { TestCluster } from '#testing/builders.ts';
import { disconnected, reporting, withOrders } from '#testing/replica-states.ts';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import { serverName } from '#domain/base/ids.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import { replicaRules } from './rules.ts';

const holding = (cluster: TestCluster, states: Record<string, Partial<StreamState>>) =>
  reporting(cluster, (server, { state }) => ({ state: { ...state, ...states[server] } }));

const damaged = { n3: { messages: 60, bytes: 600 } };

/** 100 messages a second. The servers respond up to 50 ms apart, in a different order each time. */
function busy(stateAt: (lastSeq: number, server: string) => { firstSeq: number; messages: number }) {
  return reporting(withOrders, (server, { state }, ms) => {
    const lastSeq = 1000 + ms / 10 + ((ms / 2000 + Number(server.slice(1)) * 2) % 5);
    const { firstSeq, messages } = stateAt(lastSeq, server);
    return { state: { ...state, lastSeq, firstSeq, messages, bytes: messages * 10, lastTime: null } };
  });
}

const growing = busy((last) => ({ firstSeq: 1, messages: last }));

const cases: readonly RuleCase[] = [
  {
    code: 'replicasDiffer',
    when: 'idle',
    severity: 'P1',
    says:
      'APP / ORDERS has replicas with different contents | APP / ORDERS differs on n3. Messages: 100 (n1, n2) / 60 (n3). ' +
      'Sequences: 1–100. Bytes: 1024 (n1, n2) / 600 (n3). The fullest replica is on n1, and the leader is n1.',
    good: withOrders,
    bad: holding(withOrders, damaged),
    unknown: withOrders.kill('n3'),
    harmless: {
      'a server that has just restarted': holding(withOrders.restart('n3', 20_000), damaged),
      'a replica that is behind': withOrders.changeStream('ORDERS', { positions: { n3: 60 } }),
      'empty replicas that name different first sequences': holding(withOrders, {
        n1: { messages: 0, firstSeq: 101 },
        n2: { messages: 0, firstSeq: 101 },
        n3: { messages: 0, firstSeq: 0 },
      }),
      'messages that expire 5 s later on one server': reporting(withOrders, (server, { state }, _, elapsed) => {
        const expired = Math.min(100, Math.max(0, elapsed / 1000 - (server === 'n3' ? 5 : 0)));
        return { state: { ...state, firstSeq: 1 + expired, messages: 100 - expired } };
      }),
    },
  },
  {
    code: 'replicasDiffer',
    when: 'a leader that lacks the newest messages',
    severity: 'P1',
    says: /differs on n1\. Messages: 100 \(n2, n3\) \/ 90 \(n1\)\..* is on n2, and the leader is n1\.$/,
    good: withOrders,
    bad: withOrders.changeStream('ORDERS', { positions: { n1: 90 } }),
    unknown: disconnected,
  },
  {
    code: 'replicasDiffer',
    when: 'as many messages, but other ones',
    severity: 'P1',
    says: /differs on n2\. Messages: 100\..* Bytes: 1024 \(n1, n3\) \/ 900 \(n2\)\./,
    good: withOrders,
    bad: holding(withOrders, { n2: { bytes: 900 } }),
    unknown: withOrders.kill('n2'),
  },
  {
    code: 'replicasDiffer',
    when: 'under writes',
    severity: 'P1',
    says: /differs on n1\..* is on n2, and the leader is n1\.$/,
    good: growing,
    bad: busy((last, server) => ({ firstSeq: 1, messages: last - (server === 'n1' ? 1 : 0) })),
    unknown: disconnected,
    harmless: {
      'a growing stream': growing,
      'a stream at its limit': busy((last) => ({ firstSeq: last - 499, messages: 500 })),
      'a work queue': busy((last) => ({ firstSeq: last - (last % 7), messages: 1 + (last % 7) })),
      'a bucket with one old key': busy(() => ({ firstSeq: 1, messages: 50 })),
    },
  },
  {
    code: 'replicasDiffer',
    when: 'a replica of a busy work queue that keeps acknowledged messages',
    severity: 'P1',
    says: /differs on n3\..* is on n3, and the leader is n1\.$/,
    good: busy((last) => ({ firstSeq: last - 4, messages: 5 })),
    bad: busy((last, server) =>
      server === 'n3' ? { firstSeq: 700, messages: 9 } : { firstSeq: last - 4, messages: 5 },
    ),
    unknown: disconnected,
  },
  {
    code: 'replicaConfigDiffers',
    severity: 'P2',
    says: /has another configuration on n2 \| For APP \/ ORDERS, n2 and the leader n1 differ in: max_msgs\.$/,
    good: withOrders,
    bad: reporting(withOrders, (server, { config }) => ({
      config: config && { ...config, maxMessages: server === 'n2' ? 5000 : 9000 },
    })),
    unknown: withOrders.kill('n2'),
    clearsWithin: 100_000,
    harmless: {
      'metadata that names each server’s version': reporting(withOrders, (server, { config }) => ({
        config: config && { ...config, other: { metadata: { '_nats.ver': server } } },
      })),
      'a server that has just restarted': reporting(withOrders.restart('n2', 20_000), (server, { config }) => ({
        config: config && { ...config, sealed: server === 'n2' },
      })),
    },
  },
  {
    code: 'replicaPeersDiffer',
    severity: 'P2',
    says: /^APP \/ ORDERS has other peers on n2 \|/,
    good: withOrders,
    bad: reporting(withOrders, (server, { group }) =>
      server === 'n2' && group
        ? { group: { ...group, replicas: group.replicas.filter(({ name }) => name === serverName('n1')) } }
        : {},
    ),
    unknown: withOrders.kill('n2'),
    clearsWithin: 100_000,
  },
];

ruleTable(cases, replicaRules);

it('replicas of a busy stream that were repaired agree again, although they report seldom', () => {
  const queue = (last: number) => ({ firstSeq: last - 4, messages: 5 });
  const differing = busy((last, server) => (server === 'n3' ? { firstSeq: 700, messages: last - 699 } : queue(last)));
  const watch = new Watch().keep(differing, 100_000);
  expect(watch.find('replicasDiffer')).toBeDefined();
  const seldom = (ms: number, elapsed: number) =>
    elapsed % 80_000 === 0 ? busy(queue)(ms, elapsed) : { observations: withOrders.liveness(ms) };
  expect(watch.keep(seldom, 300_000).find('replicasDiffer')).toBeUndefined();
});

describe('a restart', () => {
  it('only delays the finding about a replica that it has damaged', () => {
    const watch = new Watch()
      .keep(withOrders, 20_000)
      .keep(holding(withOrders.restart('n3', 20_000), damaged), 360_000);
    expect(watch.find('replicasDiffer')).toMatchObject({ values: { fullest: 'n1' } });
  });
});
