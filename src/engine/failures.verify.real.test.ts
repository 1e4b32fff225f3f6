import '#testing/engine/websocket.ts';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { Presence, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { leaderOf, operate } from '#testing/engine/operate.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';

/** The browser tests cover the same cases on the newest servers. */
const line = '2.10';
/** Milliseconds. A leader without followers claims leadership for up to 20 s, and the next election takes up to 9 s. */
const settle = 60_000;

describe(`failures among five ${line} servers`, { timeout: 180_000 }, () => {
  let cluster: Cluster;
  const pages: TestPage[] = [];
  const { api, copies: replicas } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  let seen: Awaited<ReturnType<typeof look>>;
  // Use new servers for each test: in this version, a peer can stay behind the meta leader permanently after crashes.
  beforeEach(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, separateRoutes: true });
    await cluster.waitUntilHealthy(settle);
    for (const [name, replicas] of [
      ['ONE', 1],
      ['THREE', 3],
    ] as const)
      await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: replicas });
    await cluster.waitUntilHealthy(settle);
    seen = await look();
    await seen.servers.until((rows) => responding(rows).length === 5, 'five servers', settle);
    await seen.streams.until(
      (rows) => rows.length === 2 && rows.every(({ health }) => health === 'healthy'),
      'two healthy streams',
      settle,
    );
    await seen.whole.until((rows) => leadership(rows) === 'led', 'a meta leader', settle);
  });
  afterEach(async () => {
    pages.splice(0).forEach((page) => page.close());
    await cluster.dispose();
  });

  /** Opens a page connected to the first running server and watches its topics. */
  async function look() {
    const page = startTestPage();
    pages.push(page);
    const { user, password } = cluster.logins.admin;
    const answer = await page.call('connect', {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(answer).toMatchObject({ ok: true });
    const [whole, servers, streams] = [page.watch('cluster'), page.watch('servers'), page.watch('streams')];
    const stream = (name: string) => streams.rows().find((row) => row.name === name);
    const untilServer = (name: string, kind: Presence['kind']) =>
      servers.until((rows) => presenceOf(rows, name)?.kind === kind, `${name} ${kind}`, settle);
    return { page, whole, servers, streams, stream, untilServer };
  }

  /** Servers that are neither a leader nor the first one, which the page is connected to. */
  async function idle(): Promise<readonly string[]> {
    const leaders = [await cluster.waitForMetaLeader(), leaderOf(seen.stream('THREE')), 'n1'];
    return cluster.servers.map(({ name }) => name).filter((name) => !leaders.includes(name));
  }

  it('a graceful shutdown is distinguished from a crash', async () => {
    const [stopped, killed] = (await idle()) as [string, string];
    await cluster.stop(stopped);
    await cluster.kill(killed);
    await seen.untilServer(stopped, 'silent');
    await seen.untilServer(killed, 'silent');
    const announced = [stopped, killed].map((name) => presenceOf(seen.servers.rows(), name));
    expect(announced).toMatchObject([{ announced: 'shutdown' }, { announced: null }]);
  });

  it('a frozen server is shown as not responding, and its replica is not in sync until it resumes', async () => {
    const followers = (await replicas('THREE')).filter(({ leads }) => !leads).map(({ server }) => server);
    const frozen = followers.find((name) => name !== 'n1')!;
    const replica = () => seen.stream('THREE')?.replicas.find(({ server }) => server === frozen);
    await seen.streams.until(() => replica()?.store.kind === 'complete', 'an in-sync replica', settle);
    await cluster.freeze(frozen);
    await seen.untilServer(frozen, 'silent');
    await seen.streams.until(() => replica()?.presence.kind === 'silent', 'a replica that is not responding', settle);
    expect(replica()?.store.kind).toMatch(/atMost|unknown/);
    await cluster.thaw(frozen);
    await seen.untilServer(frozen, 'answering');
    // Its election timer may have run out while it was frozen, and then it can win the election.
    const isInSync = () => replica()?.store.kind === 'complete' || replica()?.store.kind === 'leader';
    await seen.streams.until(isInSync, 'an in-sync replica again', settle);
  });

  it('the meta group has no leader from the loss of quorum until the next election', async () => {
    const line = seen.page.watch('leaderships');
    const last = () => line.rows()[0]?.spans.at(-1);
    const leader = await cluster.waitForMetaLeader();
    const lost = ['n2', 'n3', 'n4', 'n5'].filter((name) => name !== leader).slice(0, 3);
    for (const name of lost) await cluster.kill(name);
    await seen.whole.until((rows) => leadership(rows) === 'noQuorum', 'no quorum', settle);
    await line.until(() => last()?.kind === 'gap', 'a time without a leader', settle);
    expect(last()).toMatchObject({ kind: 'gap', why: 'noQuorum', to: null });
    for (const name of lost) await cluster.start(name);
    await seen.whole.until((rows) => leadership(rows) === 'led', 'a leader', settle);
    await line.until(() => last()?.kind === 'reign', 'the next reign', settle);
  });

  it('a page opened after the kill lists the stream that no server reports', async () => {
    const [holder] = await replicas('ONE');
    await cluster.kill(holder!.server);
    await cluster.waitForMetaLeader(settle);
    const late = await look();
    await late.streams.until(() => late.stream('ONE')?.health === 'unreachable', 'an unreachable stream', settle);
    expect(late.stream('ONE')).toMatchObject({ source: 'named', mark: 'crit' });
  });

  it('a new server becomes a peer; once it is gone, a later page shows an unknown peer until it is removed', async () => {
    await cluster.add('n6');
    const ghost = (view: typeof seen) =>
      only(view.whole.rows()).metas[0]?.peers.find(({ server }) => server === 'n6')?.ghost;
    await seen.untilServer('n6', 'answering');
    await seen.whole.until(() => ghost(seen) === false, 'a peer', settle);
    // Leaving the meta group removes a server from the list only if it is known to run JetStream.
    await seen.servers.until(
      (rows) => rows.some(({ name, jetstream }) => name === 'n6' && jetstream),
      'its JetStream',
      settle,
    );
    await cluster.kill('n6');
    await cluster.waitForMetaLeader(settle);
    const late = await look();
    await late.whole.until((rows) => rows.length === 1 && ghost(late) === true, 'a ghost', settle);
    await cluster.remove('n6');
    for (const view of [seen, late]) {
      await view.whole.until(() => ghost(view) === undefined, 'no peer', settle);
      await view.servers.until((rows) => rows.every(({ name }) => name !== 'n6'), 'five servers', settle);
    }
  });

  it('a cut route is the only missing link', async () => {
    const topology = seen.page.watch('topology');
    const links = (state: string) => (topology.rows()[0]?.links ?? []).filter((link) => link.state === state);
    await topology.until(() => links('both').length === 10, 'ten links', settle);
    const [from, to] = (await idle()) as [string, string];
    cluster.cutRoute(from, to);
    try {
      await topology.until(() => links('missing').length === 1 && links('both').length === 9, 'one missing', settle);
      expect(links('missing')).toMatchObject([{ kind: 'route', from, to, mark: 'crit' }]);
      expect(responding(seen.servers.rows())).toHaveLength(5);
    } finally {
      cluster.joinRoute(from, to);
    }
    await topology.until(() => links('both').length === 10, 'ten links again', settle);
  });
});

const responding = (rows: readonly ServerModel[]) => rows.filter(({ presence }) => presence.kind === 'answering');
const presenceOf = (rows: readonly ServerModel[], name: string) => rows.find((row) => row.name === name)?.presence;
const leadership = (rows: Parameters<typeof only>[0]) => rows[0]?.metas[0]?.leadership.kind;
