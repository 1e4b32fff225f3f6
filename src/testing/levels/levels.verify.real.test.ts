import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import { serverName } from '#domain/base/ids.ts';
import { ClusterModule } from '#engine/modules/cluster/module.ts';
import { leaderOf } from '#testing/engine/operate.ts';
import { served, type Served } from './served.ts';

const text = `accounts {
  "$SYS" { users: [ { user: admin, password: p } ] }
  APP { jetstream: enabled, users: [ { user: app, password: p }, { user: narrow, password: p, permissions: { publish: "$JS.API.>" } } ] }
}`;
const login = (user: string) => ({ user, password: 'p' });
const long = { timeout: 60_000, interval: 100 };
/** How long a fault is watched for a green verdict (ms). Longer than an election, and than a cut-off leader holds on. */
const watchMs = 40_000;

/** Every number of a model that all levels show. */
function numbersOf({ model }: Served) {
  const { streams, consumers, servers, summary } = model();
  const byName = <Row extends { name: string }>(rows: Iterable<Row>, pick: (row: Row) => unknown) =>
    Object.fromEntries([...rows].map((row) => [row.name, pick(row)]));
  const { mark, surviveOne, replicated, single, buckets, nextLoss } = summary;
  return {
    summary: { mark, surviveOne, replicated, single, buckets, nextLoss, consumers: summary.consumers },
    servers: byName(servers.values(), (one) => [one.leads, one.replicaCount, one.singleReplicaCount]),
    streams: byName(streams.values(), (one) => [
      { ...one.state, consumers: one.consumers?.count },
      { ...one.config, other: null },
      [one.health, one.spare, one.group.quorum, leaderOf(one)],
      one.replicas.map((replica) => [replica.server, replica.role, replica.log, replica.store]),
    ]),
    consumers: byName(consumers.values(), (one) => [
      [one.pending, one.ackPending, one.redelivered, one.waiting, one.delivered, one.ackFloor],
      [one.mark, one.group.quorum, leaderOf(one)],
    ]),
  };
}

describe('one cluster at all levels', () => {
  /** The R3 stream is led by n2, and Conclave is connected to n1. */
  async function start(r1On = 'n1', line = newestLine) {
    const { path: binary } = await ensureNatsServer({ line });
    const accounts = { text, logins: { admin: login('admin') } } as Accounts;
    const tags = { n1: ['n1'], n2: ['n2'], n3: ['n3'], n4: ['n4'] };
    const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], tags, accounts, websocket: false });
    onTestFinished(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const { clientPort } = cluster.server('n1');
    const ask = (subject: string, body?: object) => request(clientPort, login('app'), subject, body);
    const api = (what: string, body: object) =>
      expect.poll(() => ask(`$JS.API.${what}`, body)).toHaveProperty('config');
    await api('STREAM.CREATE.R3', { name: 'R3', num_replicas: 3 });
    await api('STREAM.CREATE.R1', { name: 'R1', placement: { tags: [r1On] } });
    await api('CONSUMER.CREATE.R3.C', { stream_name: 'R3', config: { durable_name: 'C', ack_policy: 'explicit' } });
    for (let n = 0; n < 50; n += 1) await ask(n % 5 === 0 ? 'R1' : 'R3', { n });
    await ask('$JS.API.CONSUMER.MSG.NEXT.R3.C');
    const moveLeader = async () => {
      const { leader } = ((await ask('$JS.API.STREAM.INFO.R3')) as { cluster: { leader?: string } }).cluster;
      if (leader !== 'n2') await ask('$JS.API.STREAM.LEADER.STEPDOWN.R3');
      return leader;
    };
    await expect.poll(moveLeader, { ...long, interval: 500 }).toBe('n2');
    const serve = (user: string, flags = {}) =>
      served({ server: `127.0.0.1:${clientPort}`, ...flags }, { NATS_USER: user, NATS_PASSWORD: 'p' });
    const levels = {
      system: await serve('admin'),
      monitoring: await serve('app', { monitor: cluster.servers.map(({ monitorUrl }) => monitorUrl) }),
      account: await serve('app'),
      'API only': await serve('narrow'),
    };
    for (const { model } of Object.values(levels))
      await expect.poll(() => [model().summary.mark, model().consumers.size], long).toEqual(['ok', 1]);
    return { cluster, levels };
  }

  it.each(testedLines('2.10'))('shows the same numbers on %s', { timeout: 120_000 }, async (line) => {
    const { system, ...others } = (await start('n1', line)).levels;
    expect(system.stream('R3')?.state).toMatchObject({ messages: 40, lastSeq: 40 });
    for (const level of Object.values(others)) expect(numbersOf(level)).toEqual(numbersOf(system));
  });

  it.each([
    { fault: 'a leader frozen', how: 'freeze', servers: ['n2'], stream: 'R3', code: 'streamReduced' },
    { fault: 'a quorum lost', how: 'kill', servers: ['n2', 'n3'], stream: 'R3', code: 'stream(NoQuorum|Leaderless)' },
    { fault: 'an R1 stream’s server gone', how: 'kill', servers: ['n3'], stream: 'R1', code: 'streamUnreachable' },
  ] as const)('reports $fault, and is not green until it is over', { timeout: 240_000 }, async (one) => {
    const { cluster, levels } = await start(one.stream === 'R1' ? 'n3' : 'n1');
    await Promise.all(one.servers.map((name) => cluster[one.how](name)));
    const begun = performance.now();
    const watch = async ([name, level]: [string, Served]) => {
      const steps: { readonly at: number; readonly state: string }[] = [];
      const look = () => {
        const state = `${level.model().summary.mark}/${level.stream(one.stream)?.health} ${level.codes().join()}`;
        const at = performance.now() - begun;
        if (state !== steps.at(-1)?.state) steps.push({ at, state });
        return at;
      };
      await expect.poll(look, long).toBeGreaterThan(watchMs);
      for (const green of [/^ok/, /healthy/]) {
        const first = steps.findIndex(({ state }) => !green.test(state));
        expect.soft(steps[first]?.at, name).toBeLessThan(name === 'API only' ? 15_000 : 7000);
        expect
          .soft(
            steps.slice(first).filter(({ state }) => green.test(state)),
            name,
          )
          .toEqual([]);
      }
      expect.soft(level.codes().join(), name).toMatch(new RegExp(one.code));
    };
    await Promise.all(Object.entries(levels).map(watch));
    await Promise.all(one.servers.map((name) => (one.how === 'kill' ? cluster.start(name) : cluster.thaw(name))));
    await cluster.waitUntilHealthy(long.timeout);
    for (const { model, codes } of Object.values(levels))
      await expect.poll(() => [model().summary.mark, codes()], long).toEqual(['ok', []]);
  });

  it('lets an ordinary user step down and replace a dead peer', { timeout: 180_000 }, async () => {
    const { cluster, levels } = await start();
    const { account, monitoring, 'API only': narrow } = levels;
    for (const level of [narrow, account]) {
      await level.holder.session?.modules?.get(ClusterModule).operations.refresh?.(null, null as never);
      await level.run({ kind: 'streamStepDown', stream: level.stream('R3')!.key, preferred: null });
    }
    const reload = await monitoring.plan({ kind: 'serverReload', server: serverName('n1') });
    expect(reload.permit).toMatchObject({ reason: 'needsSystemUser' });
    await cluster.add('n4');
    await cluster.kill('n3');
    const remove = ({ stream }: Served) =>
      ({ kind: 'streamPeerRemove', stream: stream('R3')!.key, server: serverName('n3') }) as const;
    await expect
      .poll(async () => (await narrow.plan(remove(narrow))).permit, long)
      .toMatchObject({ reason: 'serversUnknown' });
    expect(await account.run(remove(account))).toMatchObject({ isByLeader: true });
    expect(account.stream('R3')?.replicas.map(({ server }) => server)).toEqual(['n1', 'n2', 'n4']);
  });

  it('does not call a server down because its monitoring port is not given', { timeout: 120_000 }, async () => {
    const { cluster } = await start();
    const without = async ({ name }: { name: string }) => {
      const monitor = cluster.servers.flatMap((one) => (one.name === name ? [] : one.monitorUrl));
      const { holder, model, codes } = await served({ monitor });
      const incidents = () => [...(holder.view?.rows('incidents')?.values() ?? [])];
      await expect.poll(() => incidents().map(({ findings }) => findings[0].code), long).toContain('portsUnread');
      expect(model().summary).toMatchObject({ mark: 'unknown', unresponsive: [], unknownServers: [name] });
      expect(codes()).toEqual([]);
    };
    await Promise.all(cluster.servers.map(without));
  });

  it('raises an incident when the system user loses its account', { timeout: 180_000 }, async () => {
    const { cluster, levels } = await start();
    writeFileSync(join(cluster.dir, 'accounts.conf'), text.replace('admin', 'other').replace('narrow', 'admin'));
    for (const { pid } of cluster.servers) process.kill(pid!, 'SIGHUP');
    await expect.poll(levels.system.codes, long).toContain('clusterUnreachable');
    expect(levels.system.model().summary.mark).toBe('unknown');
  });
});
