import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { periods } from '#collect/rounds/periods.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { EntriesBehind, MessagesBehind, RaftLog, RaftLogLane } from '#domain/cluster/raft-log/raft-log.ts';
import { operate } from '#testing/engine/operate.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';

describeLines('2.9')('five %s servers', (line) => {
  const tellsLogs = line !== '2.9';
  let cluster: Cluster;
  const pages: TestPage[] = [];
  const {
    api,
    publish,
    copies: replicas,
    permitted,
  } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path });
    await cluster.waitUntilHealthy();
    const port = cluster.server('n1').clientPort;
    for (const name of ['ONE', 'TWO', 'THREE']) {
      const config = { name, subjects: [`${name}.>`], num_replicas: name === 'ONE' ? 1 : 3 };
      await waitFor(
        async () => {
          const reply: unknown = await request(port, cluster.logins.app, `$JS.API.STREAM.CREATE.${name}`, config);
          return typeof reply === 'object' && reply !== null && !('error' in reply);
        },
        { what: `stream ${name}` },
      );
    }
  });
  afterAll(() => cluster.dispose());
  afterEach(() => pages.splice(0).forEach((page) => page.close()));

  function login(first?: string, who: 'admin' | 'observer' = 'admin'): ConnectRequest {
    const { user, password, inboxPrefix } = cluster.logins[who];
    const servers = [...cluster.servers].sort((a, b) => Number(b.name === first) - Number(a.name === first));
    return {
      urls: servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: inboxPrefix ?? null,
      accountPrefix: '{account}.$JS.API',
    };
  }

  async function connected(with_: ConnectRequest = login()): Promise<TestPage> {
    const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
    pages.push(page);
    expect(await page.call('connect', with_)).toMatchObject({ ok: true });
    return page;
  }

  /** Waits until all servers respond and all groups have a leader, so that a test starts with a healthy cluster. */
  async function healthy(page: TestPage) {
    const row = page.watch('cluster');
    const streams = page.watch('streams');
    await row.until((rows) => isWell(rows), 'a healthy cluster', 60_000);
    await streams.until(
      (rows) => rows.length === 3 && rows.every(({ health }) => health === 'healthy'),
      'streams',
      60_000,
    );
    return { row, streams };
  }

  async function ran(page: TestPage, command: Command) {
    const plan = await permitted(page, command);
    const outcome = await page.call('runCommand', plan);
    if (!outcome.ok) throw new Error(outcome.error.code);
    return { plan, outcome: outcome.value };
  }

  it('are shown with their streams, leaders and account access', async () => {
    const page = await connected();
    const { row, streams } = await healthy(page);
    await row.until(
      (rows) => only(rows).accounts.some(({ id, access }) => id === 'APP' && access !== 'unknown'),
      'access',
    );
    const app = only(row.rows()).accounts.find(({ id }) => id === 'APP');
    expect(app?.access).toBe(line === '2.9' ? 'none' : 'prefix');
    expect(streams.rows().map(({ name, replicas }) => [name, replicas.length])).toEqual(
      expect.arrayContaining([
        ['ONE', 1],
        ['TWO', 3],
        ['THREE', 3],
      ]),
    );
    await streams.until((rows) => rows.every(({ config }) => config !== null), 'configurations');
    const status = page.messages.findLast((message) => message.type === 'status');
    expect(status).toMatchObject({ status: { traffic: { undecodable: 0 } } });
  });

  it('elect a new meta leader on request, and the result matches what the servers then report', async () => {
    const page = await connected();
    const { row } = await healthy(page);
    const { domain } = only(row.rows()).metas[0]!;
    const { plan, outcome } = await ran(page, { kind: 'metaStepDown', domain, preferred: null });
    if (outcome.kind !== 'verified') throw new Error(JSON.stringify(outcome));
    const { result, tookMs } = outcome;
    if (result.kind !== 'leads') throw new Error(result.kind);
    expect(plan.basis.leader).toMatch(/^n[1-5]$/);
    expect(result.leader).not.toBe(plan.basis.leader);
    expect(await cluster.waitForMetaLeader()).toBe(result.leader);
    console.log(`${line}: meta step-down verified after ${tookMs} ms`);
  });

  it('show a new stream leader right after the step-down, without waiting for the next poll', async () => {
    const page = await connected();
    const { streams } = await healthy(page);
    const before = leaderOf(streams.rows(), 'TWO');
    const reply: unknown = await request(
      cluster.server('n1').clientPort,
      cluster.logins.app,
      '$JS.API.STREAM.LEADER.STEPDOWN.TWO',
    );
    expect(reply).toMatchObject({ success: true });
    const isMoved = (rows: readonly StreamModel[]) => {
      const leader = leaderOf(rows, 'TWO');
      return leader !== null && leader !== before;
    };
    const isElected = async () => (await replicas('TWO')).some(({ leads, server }) => leads && server !== before);
    const at = () => performance.now();
    // An election can take arbitrarily long on a busy machine.
    const [elected, shown] = await Promise.all([
      waitFor(isElected, { what: 'a server that leads' }).then(at),
      streams.until(isMoved, 'the new leader').then(at),
    ]);
    const took = Math.round(shown - elected);
    console.log(`${line}: new stream leader shown ${took} ms after the servers`);
    // The collector's tests check that one refresh follows immediately.
    expect(took).toBeLessThan(periods.placement);
  });

  it('report stream contents and replica lag, even if they do not report their Raft logs', async () => {
    const page = await connected(login('n1'));
    const { streams } = await healthy(page);
    const { key, replicas: all } = streams.rows().find(({ name }) => name === 'THREE')!;
    const follower = all.find(({ role, server }) => role === 'follower' && server !== 'n1')!.server!;
    await publish('THREE', 10);
    await api('STREAM.MSG.DELETE.THREE', { seq: 2 });
    await streams.until(
      (rows) => rows.some((row) => row.key === key && row.state?.messages === 9 && row.state.deleted === 1),
      'nine messages and a deleted one',
    );
    const log = page.watch('raftLog', { stream: key });
    const isEven = ({ role, raft, state, entries, messages }: RaftLogLane) =>
      state?.lastSeq === 10 &&
      (raft !== null) === tellsLogs &&
      (role === 'leader' || (isBehind(entries, 'exact', 0) && isBehind(messages, 'exact', 0)));
    const [even] = await log.until(([row]) => row?.lanes.every(isEven) === true, 'three in-sync replicas');
    expect(even?.source).toEqual(tellsLogs ? { kind: 'raftz' } : { kind: 'jsz', why: 'tooOld' });
    const laneOf = ([row]: readonly RaftLog[]) => row!.lanes.find(({ server }) => server === follower)!;
    await cluster.freeze(follower);
    try {
      await publish('THREE', 50);
      const frozen = await log.until((rows) => isBehind(laneOf(rows).messages, 'atMost', 50), 'a stalled replica');
      expect(laneOf(frozen).entries.kind).not.toBe('exact');
    } finally {
      await cluster.thaw(follower);
    }
    await log.until((rows) => isBehind(laneOf(rows).messages, 'exact', 0), 'a replica that has caught up');
  }, 120_000);

  it('are reached through another server when the connected one freezes', async () => {
    const page = await connected(login('n2'));
    const { row } = await healthy(page);
    const since = performance.now();
    await cluster.freeze('n2');
    try {
      await row.until((rows) => only(rows).link !== 'live', 'doubt');
      await row.until((rows) => only(rows).link === 'live', 'another server');
      console.log(`${line}: live through another server after ${Math.round(performance.now() - since)} ms`);
      const status = await page.message(
        (message) => message.type === 'status' && message.status.connectedTo !== 'n2' && message.status.link === 'live',
        'another server in the status',
      );
      expect(status).toBeDefined();
    } finally {
      await cluster.thaw('n2');
    }
  }, 120_000);

  it('show a killed meta leader as not responding, minutes before its peers report it, and never again as leader', async () => {
    const leader = await cluster.waitForMetaLeader();
    const page = await connected(login(cluster.servers.find(({ name }) => name !== leader)?.name));
    const { row } = await healthy(page);
    const servers = page.watch('servers');
    const since = performance.now();
    await cluster.kill(leader);
    await servers.until(
      (rows) => rows.some(({ name, presence }) => name === leader && presence.kind === 'silent'),
      'silence',
    );
    console.log(`${line}: crash shown after ${Math.round(performance.now() - since)} ms`);
    await row.until((rows) => ledBy(rows) !== leader, 'no leader');
    // 2.9 may never elect a new leader (docs/internals/server-facts.md), so this is also the last test for that version.
    if (line !== '2.9') {
      const before = row.patches.length;
      await row.until((rows) => ledBy(rows) !== null && ledBy(rows) !== leader, 'another leader');
      const after = row.patches.slice(before).flatMap(({ rows }) => rows.map((one) => ledBy([one.row as ClusterRow])));
      expect(after).not.toContain(leader);
    }
    await cluster.start(leader);
    await servers.until((rows) => rows.every(({ presence }) => presence.kind === 'answering'), 'the return');
  }, 120_000);

  if (line !== '2.9') {
    it('are visible to an observer from another account', async () => {
      const page = startTestPage({ entry: 'read' });
      pages.push(page);
      const answer = await page.call('connect', login(undefined, 'observer'));
      expect(answer).toMatchObject({ ok: true, value: { role: 'observer', account: 'MON' } });
      await healthy(page);
    });

    it('are not visible to an observer without its inbox prefix, and the error says so', async () => {
      const page = startTestPage({ entry: 'read' });
      pages.push(page);
      const answer = await page.call('connect', { ...login(undefined, 'observer'), inboxPrefix: null });
      expect(answer).toMatchObject({ ok: false, error: { code: 'connect', problem: { code: 'inboxRefused' } } });
    });
  }
});

function isBehind(behind: EntriesBehind | MessagesBehind, kind: 'exact' | 'atMost', count: number): boolean {
  return behind.kind === kind && ('entries' in behind ? behind.entries : behind.messages) === count;
}

function isWell(rows: readonly ClusterRow[]): boolean {
  const [row] = rows;
  const answered = row?.rounds.find(({ request: what }) => what === 'liveness')?.answered.length;
  return row?.link === 'live' && answered === 5 && ledBy(rows) !== null;
}

function ledBy(rows: readonly ClusterRow[]): string | null {
  const leadership = rows[0]?.metas[0]?.leadership;
  return leadership?.kind === 'led' ? leadership.by : null;
}

function leaderOf(rows: readonly StreamModel[], name: string): string | null {
  const leadership = rows.find((row) => row.name === name)?.group.leadership;
  return leadership?.kind === 'led' ? leadership.by : null;
}
