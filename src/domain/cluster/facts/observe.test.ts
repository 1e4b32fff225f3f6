import { describe, expect, it } from 'vitest';
import { history } from '#testing/arbitrary.ts';
import { aCluster, at, live } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { fold } from '#testing/replay.ts';
import { accountId, peerId, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { maxAdvisories } from './advisories.ts';
import { emptyFacts, lastSeenAt } from './facts.ts';
import { currentListing, latestResponses } from './listing.ts';
import { maxRounds, observe } from './observe.ts';

const app = accountId('APP');
const orders = streamName('ORDERS');
const cluster = aCluster().withServers('n1').withStream('ORDERS', ['n1']);
const n1 = (observations: readonly Observation[]) => {
  const server = fold(observations).servers.get(serverName('n1'));
  if (!server) throw new Error('n1 was not observed');
  return server;
};

describe('facts', () => {
  test.prop([
    history.chain((polls) => {
      const all = polls.flat();
      return fc.tuple(
        fc.constant(all),
        fc.shuffledSubarray([...all], { minLength: all.length }),
        fc.subarray([...all]),
      );
    }),
  ])('do not depend on order or repetition', ([all, order, again]) => {
    expect(fold([...order, ...again])).toEqual(fold(all));
  });

  test.prop([history])('keep the identity of servers with no new reports', (polls) => {
    const facts = fold(polls.flat());
    const next = observe(facts, cluster.statszOf('n1', 99_000));
    for (const [name, server] of facts.servers) if (name !== 'n1') expect(next.servers.get(name)).toBe(server);
  });

  it('hold the latest connection state', () => {
    const later: Observation = { kind: 'link', at: at(5), link: 'stale' };
    expect(fold([later, live(1)]).link).toMatchObject({ state: 'stale', at: at(5) });
    expect(emptyFacts().link.state).toBe('connecting');
  });

  it('remember when the connection was last down, in any order of observations', () => {
    const down = (ms: number): Observation => ({ kind: 'link', at: at(ms), link: 'reconnecting' });
    const reported = [live(1), down(5), down(7), live(9)];
    expect(fold(reported).link).toEqual({ state: 'live', at: at(9), downAt: at(7) });
    expect(fold([...reported].reverse()).link).toEqual(fold(reported).link);
  });

  it('keep only the newest polls, each once', () => {
    const rounds = cluster.rounds(0, maxRounds + 5);
    const kept = fold([...rounds, ...rounds]).rounds.get('liveness');
    expect(kept?.map(({ startedAt }) => startedAt)).toEqual(
      Array.from({ length: maxRounds }, (_, index) => at((maxRounds + 4 - index) * 2_000)),
    );
  });

  it("order two responses from the same millisecond by the server's message counter", () => {
    const first = cluster.placementOf('n1', 0);
    const second = cluster.withStream('ORDERS', ['n1'], { lastSeq: 101 }).placementOf('n1', 0);
    if (first.kind !== 'placement' || second.kind !== 'placement') throw new Error('not placements');
    const { reply } = second;
    const later: Observation = {
      ...second,
      reply: { ...reply, server: { ...reply.server, seq: reply.server.seq + 1 } },
    };
    for (const order of [
      [first, later],
      [later, first],
    ])
      expect(currentListing(n1(order), app)?.streams.get(orders)?.state.lastSeq).toBe(101);
  });

  it('count a server as seen by its reports and poll responses, but not by its shutdown announcement', () => {
    expect(lastSeenAt(n1(cluster.liveness(7)))).toBe(at(7));
    expect(lastSeenAt(n1([cluster.statszOf('n1', 9), ...cluster.liveness(7)]))).toBe(at(9));
    expect(lastSeenAt(n1([cluster.departureOf('n1', 9)]))).toBeNull();
  });
});

describe('a full placement', () => {
  it("replaces the server's earlier reports, so anything it omits is gone", () => {
    const server = n1([cluster.placementOf('n1', 0), cluster.withoutStream('ORDERS').placementOf('n1', 5)]);
    expect(currentListing(server, app)?.streams.size).toBe(0);
    expect(currentListing(server, accountId('NEVER'))?.streams.size).toBe(0);
  });

  it('does not replace a later report for a single account', () => {
    const server = n1([
      cluster.accountPlacementOf('n1', 'APP', 5),
      cluster.withoutStream('ORDERS').placementOf('n1', 0),
    ]);
    expect(currentListing(server, app)?.streams.has(orders)).toBe(true);
    expect(latestResponses(server, app, orders).map(({ named }) => named)).toEqual([true, false]);
  });

  it('is not assumed for a server that was never polled', () => {
    expect(currentListing(n1([cluster.statszOf('n1', 0), cluster.summaryOf('n1', 1)]), app)).toBeNull();
  });

  it('forgets accounts omitted twice in a row', () => {
    const empty = cluster.withoutStream('ORDERS');
    expect(n1([cluster.placementOf('n1', 0), empty.placementOf('n1', 5)]).accounts.size).toBe(1);
    const server = n1([cluster.placementOf('n1', 0), empty.placementOf('n1', 5), empty.placementOf('n1', 9)]);
    expect(server.accounts.size).toBe(0);
  });
});

describe('configurations', () => {
  it("are one shared object across a stream's replicas", () => {
    const wide = aCluster().withServers('n1', 'n2').withStream('ORDERS', ['n1', 'n2'], { config: true });
    const facts = fold(wide.poll(0));
    const kept = ['n1', 'n2'].map((name) => facts.servers.get(serverName(name))?.accounts.get(app)?.kept.get(orders));
    expect(kept[0]?.config?.value).toBeDefined();
    expect(kept[0]?.config?.value).toBe(kept[1]?.config?.value);
  });
});

describe('advisories', () => {
  const advisory = (id: string, ms: number): Observation => ({
    kind: 'advisory',
    at: at(ms),
    advisory: { kind: 'metaLeaderElected', id, time: null, leader: peerId('p') },
  });

  it('are deduplicated, sorted newest first and capped', () => {
    expect(fold([advisory('a', 1), advisory('b', 2), advisory('a', 3)]).advisories.map(({ at: ms }) => ms)).toEqual([
      at(2),
      at(1),
    ]);
    const numerous = Array.from({ length: maxAdvisories + 10 }, (_, index) => advisory(`id-${index}`, index));
    const facts = fold(numerous);
    expect(facts.advisories).toHaveLength(maxAdvisories);
    expect(facts.advisories[0]?.advisory.id).toBe(`id-${maxAdvisories + 9}`);
  });
});
