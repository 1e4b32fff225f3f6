import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { planLeadersOff, stepOf } from '#domain/actions/leaders/leaders.ts';
import { runSteps } from '#domain/actions/steps/run-steps.ts';
import type { ChecklistStep, ChecklistStepState } from '#domain/actions/maintenance/checklist.ts';
import { decommissionChecklist } from '#domain/actions/maintenance/decommission.ts';
import { newestStart } from '#domain/actions/maintenance/rolling-restart.ts';
import { leadersStep } from '#domain/actions/maintenance/steps.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { domainName, type ServerName } from '#domain/base/ids.ts';
import { leaderOf, operate, sequencePort } from '#testing/engine/operate.ts';
import { only } from '#testing/engine/test-page.ts';
import { rollingRestart } from '#testing/maintenance.ts';
import { createCommands } from './create-commands.ts';

const hub = domainName('');
const isReached = () => true;
const leaders: Parameters<typeof decommissionChecklist>[3] = (cluster, server) =>
  leadersStep(cluster, server, isReached);

interface Jsz {
  readonly streams: number;
  readonly meta_cluster?: { readonly cluster_size?: number };
}

describeLines('2.10')('checklists on five %s servers', (line) => {
  let cluster: Cluster;
  const {
    api,
    publish,
    copies: replicas,
    connected,
    run,
    closePages,
  } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path });
    await cluster.waitUntilHealthy();
    for (const [name, replicas] of [
      ['A', 3],
      ['B', 3],
      ['ONE', 1],
    ] as const) {
      await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: replicas });
      await publish(name, 20);
    }
  }, 60_000);
  afterAll(() => cluster.dispose());
  afterEach(closePages);

  /** Opens a page that watches the topics the checklists are built from. */
  async function looking() {
    const { page, row } = await connected((rows) => rows.length === 3 && rows.every(({ config }) => config !== null));
    const [whole, servers, streams, runs] = [
      page.watch('cluster'),
      page.watch('servers'),
      page.watch('streams'),
      page.watch('evacuation'),
    ] as const;
    await servers.until(
      (rows) => rows.length === 5 && rows.every(({ totals, started }) => totals !== null && started !== null),
      'five servers',
    );
    await streams.until((rows) => rows.length === 3 && rows.every(({ health }) => health === 'healthy'), 'streams');
    await whole.until(([one]) => one?.metas[0]?.leadership.kind === 'led', 'a meta leader');
    const picture = (): EvacuationCluster => {
      const { link, metas, accounts } = only(whole.rows());
      return { link, metas, accounts, servers: servers.rows(), streams: streams.rows() };
    };
    const listOf = (server: ServerName) => decommissionChecklist(picture(), server, runs.rows()[0] ?? null, leaders);
    const stateOf = (server: ServerName, id: ChecklistStep['id']) =>
      listOf(server).steps.find((one) => one.id === id)?.state;
    const becomes = (server: ServerName, id: ChecklistStep['id'], state: ChecklistStepState) =>
      waitFor(() => Promise.resolve(stateOf(server, id) === state), { what: `${id} ${state}`, timeoutMs: 60_000 });
    return { page, row, runs, picture, listOf, stateOf, becomes };
  }

  it('a server is restarted, and the next waits until it is back and all replicas are in sync', async () => {
    const { picture } = await looking();
    const since = newestStart(picture(), hub);
    const list = () => rollingRestart(picture(), hub, since);
    const state = (id: ChecklistStep['id']) => list().steps.find((one) => one.id === id)?.state;
    // By name: the order of the list changes with the meta leader.
    const stateOfServer = (name: ServerName | null) => list().servers.find(({ server }) => server === name)?.state;
    const until = (what: () => boolean, text: string) => {
      const check = () => {
        if (what()) return list();
        throw new Error(JSON.stringify(list()));
      };
      return waitFor(check, { what: text, timeoutMs: 60_000 });
    };
    const isWhole = () => state('ready') === 'done' && stateOfServer(list().current) === 'current';
    const first = (await until(isWhole, 'that everything is whole')).current!;
    await cluster.stop(first);
    await until(() => list().current === first && state('start') === 'open', 'that it is off');
    expect(stateOfServer(first)).toBe('down');
    await cluster.start(first);
    await until(() => stateOfServer(first) === 'restarted', 'its new run');
    const next = await until(isWhole, 'that everything is whole again');
    expect(next.current).not.toBe(first);
    expect(next.ended).toBe(false);
  }, 120_000);

  it('a server is decommissioned, with each step unlocked once the cluster shows the previous one as done', async () => {
    const { page, row, runs, picture, listOf, stateOf, becomes } = await looking();
    const server = leaderOf(row('ONE'))!;
    await becomes(server, 'ready', 'done');
    expect(stateOf(server, 'stop')).toBe('locked');

    // Before 2.15 an evacuation leaves out the R1 stream, so the step is blocked if the server holds nothing else.
    const leavesOutSingle = !isAtLeast(line, 2, 15);
    const heldThere = await Promise.all(['A', 'B'].map(replicas));
    const isBlocked = leavesOutSingle && !heldThere.flat().some((replica) => replica.server === server);
    const unlocked = isBlocked ? 'blocked' : 'open';

    // Leaders of replicated streams, then the meta leader.
    const leadersAreGone = async () => {
      if ((await cluster.waitForMetaLeader()) === server)
        await run(page, { kind: 'metaStepDown', domain: hub, preferred: null });
      const plan = planLeadersOff({ ...picture(), consumers: [], rateOf: () => null, isReached }, server);
      const steps = plan.moves.map((move) => stepOf(move, isAtLeast(line, 2, 11)));
      await runSteps(steps, sequencePort(page), () => undefined);
      // While a server is not responding, this step can count as done, but the next one is locked.
      return stateOf(server, 'leaders') === 'done' && stateOf(server, 'copies') === unlocked;
    };
    await waitFor(leadersAreGone, { what: 'that it leads nothing', timeoutMs: 60_000 });
    expect(listOf(server).steps.find(({ id }) => id === 'copies')).toMatchObject({
      state: unlocked,
      remains: { kind: 'left', singleReplicas: 1 },
    });

    const begin = { kind: 'start', server, domain: hub, pace: 'paced' } as const;
    const hasBegun = async () => {
      const reported = await page.call('evacuate', begin);
      return reported.ok && reported.value === null;
    };
    await waitFor(hasBegun, { what: 'an evacuation' });
    if (leavesOutSingle) {
      await runs.until(([one]) => one?.state.kind === 'ended', 'the end of the other moves', 60_000);
      await becomes(server, 'copies', 'blocked');
      const moved = await run(page, { kind: 'streamMove', stream: row('ONE')!.key, from: server });
      expect(moved).toMatchObject({ kind: 'verified' });
    }
    await becomes(server, 'copies', 'done');
    await becomes(server, 'stop', 'open');
    const { streams } = (await cluster.monitor(server, '/jsz')) as Jsz;
    expect(streams).toBe(0);

    await cluster.stop(server);
    await runs.until(([one]) => one?.state.kind === 'ended' && one.sent.length === 0, 'the end of the evacuation');
    await becomes(server, 'remove', 'open');
    const target = { kind: 'server', name: server } as const;
    const removal = { kind: 'serverRemove', domain: hub, target, givenUp: { streams: 0, accounts: [] } } as const;
    expect(await run(page, removal)).toMatchObject({ kind: 'verified', result: { kind: 'removed', of: 4 } });
    await waitFor(() => Promise.resolve(listOf(server).ended), { what: 'that it is out', timeoutMs: 60_000 });
    const leader = await cluster.waitForMetaLeader();
    expect(((await cluster.monitor(leader, '/jsz')) as Jsz).meta_cluster?.cluster_size).toBe(4);
    for (const [name, count] of [
      ['A', 3],
      ['B', 3],
      ['ONE', 1],
    ] as const)
      expect((await replicas(name)).map(({ messages }) => messages)).toEqual(Array(count).fill(20));
    // A page opened later shows the same state.
    closePages();
    const later = await connected((rows) => rows.length === 3);
    const clusterRow = later.page.watch('cluster');
    await clusterRow.until(([one]) => one?.metas[0]?.quorum.of === 4, 'four peers');
    const { link, metas, accounts } = only(clusterRow.rows());
    const found = decommissionChecklist(
      { link, metas, accounts, servers: [], streams: later.streams.rows() },
      server,
      null,
      leaders,
    );
    expect(found.steps.find(({ id }) => id === 'remove')?.state).toBe('done');
  }, 180_000);
});
