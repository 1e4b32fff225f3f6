import { describe, expect, it } from 'vitest';
import { aCluster, at, live } from '#testing/builders.ts';
import { fold } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { isDeleted, isForgotten, startupGracePeriod, type ForgetCandidate, type MembershipView } from './forget.ts';
import { snapshotServers } from './server-snapshots.ts';

const app = accountId('APP');
const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1']);
const gone = three.withoutStream('S');
const candidate: ForgetCandidate = {
  domain: domainName(''),
  account: app,
  name: streamName('S'),
  holders: [serverName('n1')],
  created: null,
  lastSeen: at(100),
  namesApply: true,
};
const noView: MembershipView = { names: null, at: null };
const view = (ms: number, ...names: readonly string[]): MembershipView => ({
  names: new Set(names.map(serverName)),
  at: at(ms),
});

const context = (observations: readonly Observation[], ms: number) =>
  snapshotServers(fold([live(), ...observations]), at(ms));
const forgotten = (
  observations: readonly Observation[],
  change: Partial<ForgetCandidate> = {},
  peers = noView,
  ms = 10_000,
) => isForgotten({ ...candidate, ...change }, peers, context(observations, ms));
const names = (ms: number, ...list: readonly string[]): Observation => ({
  kind: 'names',
  at: at(ms),
  account: app,
  names: list.map(streamName),
});
const deletion = (ms: number): Observation => ({
  kind: 'advisory',
  at: at(ms),
  advisory: {
    kind: 'assetChanged',
    id: `d${ms}`,
    time: null,
    account: app,
    stream: candidate.name,
    consumer: null,
    action: 'deleted',
  },
});
/** Two polls without the stream, long after the servers started. */
const denied = [...gone.poll(6_000), ...gone.poll(8_000)];

describe('a deleted stream', () => {
  it('is forgotten when the deletion came after it was last seen', () => {
    expect(forgotten([deletion(101)])).toBe(true);
    expect(isDeleted(candidate, context([deletion(101)], 200))).toBe(true);
  });

  it('is not forgotten after an earlier deletion, since it was recreated', () => {
    expect(forgotten([deletion(100)])).toBe(false);
    expect(forgotten([deletion(50)])).toBe(false);
  });
});

describe('a deletion in another domain', () => {
  it('does not affect the stream of the same name in this domain', () => {
    const [edge, hub] = ['EDGE', ''].map((domain) => {
      const observation = deletion(101);
      if (observation.kind !== 'advisory' || observation.advisory.kind !== 'assetChanged') throw new Error('no change');
      return { ...observation, advisory: { ...observation.advisory, domain: domainName(domain) } };
    });
    if (!edge || !hub) throw new Error('no deletions');
    expect(forgotten([edge])).toBe(false);
    expect(forgotten([hub])).toBe(true);
    expect(forgotten([edge], { domain: domainName('EDGE') })).toBe(true);
  });
});

describe('a stream that its account does not list', () => {
  it('is forgotten when the list is newer than its last report', () => {
    expect(forgotten([names(101)])).toBe(true);
    expect(forgotten([names(100)])).toBe(false);
    expect(forgotten([names(101, 'S')])).toBe(false);
  });

  it('is kept when the list is for another domain', () => {
    expect(forgotten([names(101)], { namesApply: false })).toBe(false);
  });
});

describe('a stream that its server no longer reports', () => {
  it('is forgotten after two responses without it', () => {
    expect(forgotten(denied)).toBe(true);
  });

  it('is kept after only one, or while either of the latest two lists it', () => {
    expect(forgotten(gone.poll(8_000))).toBe(false);
    expect(forgotten([...three.poll(6_000), ...gone.poll(8_000)])).toBe(false);
  });

  it('is kept while the server is not responding', () => {
    expect(forgotten([...denied, ...gone.kill('n1').rollCall(9_000)])).toBe(false);
  });

  it('is kept while our own connection is down', () => {
    expect(forgotten([...denied, { kind: 'link', at: at(9_000), link: 'stale' }])).toBe(false);
  });

  it('is kept if the server started less than a minute ago, since it lists its streams late', () => {
    const started = (ms: number) => gone.changeServer('n1', { started: ms });
    const twice = (ms: number) => [...started(ms).poll(6_000), ...started(ms).poll(8_000)];
    const beforeStart = { lastSeen: at(-startupGracePeriod) };
    expect(forgotten(twice(6_020 - startupGracePeriod), beforeStart)).toBe(false);
    expect(forgotten(twice(6_019 - startupGracePeriod), beforeStart)).toBe(true);
  });

  it('is kept if one of the two responses predates a restart', () => {
    const restarted = gone.restart('n1', -3_000_000);
    expect(forgotten([...gone.poll(6_000), ...restarted.poll(8_000)])).toBe(false);
    expect(forgotten([...gone.poll(6_000), ...restarted.poll(8_000), ...restarted.poll(9_000)])).toBe(true);
  });

  it("is kept while the server's uptime is unknown", () => {
    const withoutAge = denied.filter(({ kind }) => kind !== 'statsz');
    expect(forgotten(withoutAge)).toBe(false);
  });

  it('is kept until every server that held it confirms', () => {
    const holders = [serverName('n1'), serverName('n2')];
    expect(forgotten(denied, { holders })).toBe(true);
    expect(forgotten([...denied, ...gone.kill('n2').rollCall(9_000)], { holders })).toBe(false);
  });

  it('is kept when no server is known to hold it', () => {
    expect(forgotten(denied, { holders: [] })).toBe(false);
  });
});

describe('a stream whose server left the cluster', () => {
  const dead = [...denied, ...gone.kill('n1').rollCall(9_000)];

  it("is forgotten once a leader's peer list omits the server after the stream was last seen", () => {
    expect(forgotten(dead, {}, view(101, 'n2', 'n3'))).toBe(true);
    expect(forgotten(dead, {}, view(100, 'n2', 'n3'))).toBe(false);
  });

  it('is kept while its server is a peer or no list is known', () => {
    expect(forgotten(dead, {}, view(101, 'n1', 'n2', 'n3'))).toBe(false);
    expect(forgotten(dead, {}, noView)).toBe(false);
  });

  it('is kept while another of its servers is not responding', () => {
    const holders = [serverName('n1'), serverName('n2')];
    const both = [...denied, ...gone.kill('n1', 'n2').rollCall(9_000)];
    expect(forgotten(both, { holders }, view(101, 'n2', 'n3'))).toBe(false);
    expect(forgotten(both, { holders }, view(101, 'n3'))).toBe(true);
  });
});
