import { describe, expect, it } from 'vitest';
import { serverId, serverName } from '#domain/base/ids.ts';
import { fullestShare, fullnessOf } from '#domain/cluster/model/account-usage.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { UserRights } from '#domain/session/access/rights.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { fakeTransport } from '#testing/fakes/fake-transport.ts';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { AccountsPoll } from './accounts-poll.ts';
import { pollClients } from './clients-poll.ts';

function setUp(accounts: number, rights: UserRights = { role: 'system', permissions: null }) {
  const clock = fakeClock();
  const cluster = generateCluster({ servers: 3, streams: accounts, accounts, now: () => clock.now() });
  for (const account of cluster.accounts) cluster.imports.add(account);
  const transport = fakeTransport(cluster, clock);
  const servers = [...cluster.nodes.values()].map(
    ({ name, id }) => ({ name: serverName(name), id: serverId(id), presence: { kind: 'answering' } }) as ServerModel,
  );
  const deps = {
    ...{ transport, clock, rights: () => rights, isAccountConnection: () => false },
    model: () => ({ servers: new Map(servers.map((one) => [one.name, one])), accounts: new Map(), streams: new Map() }),
    echo: { admit: () => true, isStored: () => false },
    apiRoute: (account: string) => ({ transport, prefix: [account, '$JS', 'API'], over: 'prefix' as const }),
  };
  const poll = new AccountsPoll(deps);
  /** Lets one polling interval pass. */
  const settled = async <Value>(result: Promise<Value>) => (await Promise.all([result, clock.advance(5000)]))[0];
  return {
    cluster,
    clock,
    sent: (end: string) => transport.requests.filter(({ subject }) => subject.endsWith(end)).length,
    clients: () => settled(pollClients(deps, allOpenConnections)),
    survey: () => settled(poll.survey()),
    accounts: async () => {
      const result = await settled(poll.poll());
      if (!result.ok) throw new Error(result.error);
      return result.value;
    },
  };
}

const onlyJsz = { allow: ['$SYS.REQ.SERVER.*.JSZ'], deny: [] };
const restricted: UserRights = { role: 'system', permissions: { publish: onlyJsz, subscribe: onlyJsz } };

describe('clients', () => {
  it('beyond the limit are counted, and the slow ones among them are still listed', async () => {
    const { cluster, clients } = setUp(1);
    nodeOf(cluster, 'n1').clients = Array.from({ length: 3000 }, (_, cid) => ({
      cid,
      started: 1,
      pending: cid === 2999 ? 5e6 : 0,
    }));
    const list = await clients();
    expect(list).toMatchObject({ value: { isCut: true, total: 3000, clients: { length: 1025 } } });
    expect(list.ok && list.value.clients.at(-1)?.cid).toBe(2999);
  });

  it('are unknown, not none, if no server responds', async () => {
    const { cluster, clients } = setUp(1);
    for (const node of cluster.nodes.values()) node.up = false;
    expect(await clients()).toEqual({ ok: false, error: 'noResponse' });
  });

  it('are not requested by a user who is known to lack the permission', async () => {
    const { clients, sent } = setUp(1, restricted);
    expect(await clients()).toEqual({ ok: false, error: 'notPermitted' });
    expect(sent('CONNZ')).toBe(0);
  });
});

describe('accounts', () => {
  it('take API totals from one server, and add up the connections of all', async () => {
    const { cluster, accounts } = setUp(1);
    for (const node of cluster.nodes.values()) node.clients = [{ cid: 1, started: 1, account: 'ACC1' }];
    expect((await accounts()).accounts).toMatchObject([
      { id: 'ACC1', jetStream: { apiRequests: 1 }, traffic: { connections: 3, inMessages: 30, outMessages: 60 } },
      { id: '$SYS', jetStream: null },
    ]);
  });

  it('have unknown traffic, not none, without the permission', async () => {
    const list = await setUp(1, restricted).accounts();
    expect(list).toMatchObject({ trafficFailure: 'notPermitted', unresponsive: [], accounts: [{ traffic: null }] });
  });

  it('have their limits read every 30 s, 25 accounts at a time', async () => {
    const { accounts, sent } = setUp(30);
    const counts = [];
    for (let polls = 0; polls < 7; polls += 1) {
      await accounts();
      counts.push(sent('API.INFO'));
    }
    expect(counts).toEqual([25, 30, 30, 30, 30, 30, 55]);
  });

  it.each([
    [100, 2],
    [1, 12],
  ])('with room for %i streams have their limits read %i times in 6 minutes for the rules', async (limit, times) => {
    const { cluster, clock, survey, sent } = setUp(1);
    cluster.limits = { max_streams: limit };
    for (let polls = 0; polls < 12; polls += 1) {
      await survey();
      await clock.advance(25_000);
    }
    expect(sent('API.INFO')).toBe(times);
  });

  it('are not polled for the rules if a page has just polled them', async () => {
    const { accounts, survey, sent } = setUp(1);
    const shown = await accounts();
    expect(await survey()).toEqual({ ok: true, value: shown });
    expect(sent('STATZ')).toBe(1);
  });

  it('still have their limits read after the clock went back', async () => {
    const { accounts, clock, sent } = setUp(1);
    await accounts();
    clock.jump(-600_000);
    await accounts();
    expect(sent('API.INFO')).toBe(2);
  });

  it.each([
    [2, null],
    [3, 'warn'],
    [4, 'crit'],
  ])('with %i of 4 streams are marked %s', async (streams, tone) => {
    const { cluster, accounts } = setUp(1);
    cluster.limits = { max_streams: 4 };
    const [first] = cluster.streams.values();
    for (let n = 1; n < streams; n += 1) cluster.streams.set(`more ${n}`, { ...first!, name: `MORE_${n}` });
    expect(fullnessOf(fullestShare((await accounts()).accounts[0]!))).toBe(tone);
  });
});
