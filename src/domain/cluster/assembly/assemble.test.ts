import { describe, expect, it } from 'vitest';
import { aCluster, at, live } from '#testing/builders.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { emptyFacts, type ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { assemble } from './assemble.ts';

const fold = (observations: readonly Observation[], facts: ClusterFacts = emptyFacts()) =>
  observations.reduce(observe, facts);
const model = (observations: readonly Observation[], ms: number): ClusterModel =>
  assemble(fold([live(), ...observations]), emptyInventory(), null, at(ms));
const stream = (of: ClusterModel, name: string, domain = '') =>
  of.streams.get(streamKey(domainName(domain), accountId('APP'), streamName(name)));

const three = aCluster().withServers('n1', 'n2', 'n3');
const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');

describe('a healthy cluster', () => {
  const cluster = three.withStream('ORDERS', ['n1', 'n2', 'n3']).withStream('LOCAL', ['n2']);
  const healthy = model(cluster.poll(0), 1_000);

  it('has a self-reported leader and a full quorum', () => {
    expect(stream(healthy, 'ORDERS')).toMatchObject({
      health: 'healthy',
      mark: 'ok',
      source: 'reported',
      spare: 1,
      group: { leadership: { kind: 'led', by: 'n1' }, quorum: { have: 3, need: 2, of: 3 } },
    });
  });

  it('reports an R1 stream as its own leader with no fault tolerance', () => {
    expect(stream(healthy, 'LOCAL')).toMatchObject({
      health: 'healthy',
      spare: 0,
      replicas: [{ role: 'single', server: 'n2' }],
    });
  });

  it("takes follower indicators from the leader, never from other followers' unreliable data", () => {
    const replicas = stream(healthy, 'ORDERS')?.replicas;
    expect(replicas?.map(({ contact, log, store }) => [contact.kind, log.kind, store.kind])).toEqual([
      ['self', 'leader', 'leader'],
      ['fresh', 'even', 'complete'],
      ['fresh', 'even', 'complete'],
    ]);
  });

  it('has a meta leader and a healthy summary', () => {
    expect(healthy.metas.get(domainName(''))).toMatchObject({
      mark: 'ok',
      leadership: { kind: 'led', by: 'n1' },
      quorum: { have: 3, need: 2, of: 3 },
    });
    expect(healthy.summary).toMatchObject({
      mark: 'ok',
      servers: 3,
      streams: 2,
      surviveOne: 1,
      replicated: 1,
      unresponsive: [],
    });
  });
});

describe('a leader that was killed', () => {
  const cluster = three.withStream('ORDERS', ['n1', 'n2', 'n3']).withStream('LOCAL', ['n1']);
  const after = model([...cluster.poll(0), ...cluster.kill('n1').poll(2_000)], 3_000);

  it('is not shown as leader although the survivors still name it', () => {
    expect(stream(after, 'ORDERS')).toMatchObject({
      health: 'electing',
      mark: 'busy',
      group: { leadership: { kind: 'electing', last: 'n1' }, quorum: { have: 2, need: 2, of: 3 } },
    });
    expect(after.metas.get(domainName(''))).toMatchObject({
      leadership: { kind: 'electing', last: 'n1' },
      mark: 'busy',
    });
  });

  it('leaves its R1 streams listed as unavailable', () => {
    expect(stream(after, 'LOCAL')).toMatchObject({ health: 'unreachable', source: 'remembered', mark: 'crit' });
  });

  it('is shown as unknown, with the time it was last seen', () => {
    const dead = after.servers.get(serverName('n1'));
    expect(dead).toMatchObject({
      mark: 'unknown',
      leads: null,
      presence: { kind: 'silent', since: at(20) },
    });
  });
});

describe('three of five killed', () => {
  it('shows no quorum although the surviving leader still claims to lead', () => {
    const cluster = five.withStream('WIDE', ['n1', 'n2', 'n3', 'n4', 'n5']);
    const after = model([...cluster.poll(0), ...cluster.kill('n3', 'n4', 'n5').poll(2_000)], 3_000);
    expect(stream(after, 'WIDE')).toMatchObject({
      health: 'noQuorum',
      mark: 'crit',
      spare: 0,
      group: { leadership: { kind: 'noQuorum', last: 'n1' }, quorum: { have: 2, need: 3, of: 5 } },
    });
    expect(after.metas.get(domainName(''))).toMatchObject({ mark: 'crit', quorum: { have: 2, need: 3, of: 5 } });
  });
});
