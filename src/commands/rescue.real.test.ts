import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { rescueChecks, type Command, type Outcome, type Plan } from '#domain/actions/commands/command.ts';
import { rescueAfter } from '#domain/actions/rules/meta-rescue.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { leaderlessLonger } from '#testing/leaderless.ts';
import { createCommands } from './create-commands.ts';

const hub = domainName('');
const rescue: Command = { kind: 'metaRescue', domain: hub, checks: rescueChecks };

interface Jsz {
  readonly meta_cluster?: { readonly leader?: string; readonly rescue?: boolean; readonly cluster_size?: number };
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly state: { readonly messages: number };
      readonly cluster?: { readonly leader?: string };
    }[];
  }[];
}

const streamsIn = (jsz: Jsz) => (jsz.account_details ?? []).flatMap(({ stream_detail: details }) => details ?? []);

describeLines('2.14')('two of three %s servers permanently lost', (line) => {
  const pages: TestPage[] = [];
  /** Added to the time without a leader (ms). */
  let skipped = 0;
  let cluster: Cluster;

  beforeAll(async () => {
    cluster = await startCluster({
      binary: (await ensureNatsServer({ line })).path,
      names: ['n1', 'n2', 'n3'],
    });
    await cluster.waitUntilHealthy();
    const leader = await cluster.waitForMetaLeader();
    const port = cluster.server(leader).clientPort;
    const config = { name: 'KEPT', subjects: ['KEPT.>'], num_replicas: 3 };
    await answered(port, '$JS.API.STREAM.CREATE.KEPT', config);
    for (let sent = 0; sent < 10; sent += 1) await answered(port, 'KEPT.x', { sent });
  }, 60_000);
  afterAll(() => cluster.dispose());
  afterEach(() => pages.splice(0).forEach((page) => page.close()));

  async function answered(port: number, subject: string, body: unknown): Promise<void> {
    await waitFor(
      async () => {
        const reply: unknown = await request(port, cluster.logins.app, subject, body);
        return typeof reply === 'object' && reply !== null && !('error' in reply);
      },
      { what: subject },
    );
  }

  const reasonOf = ({ permit }: Plan) => (permit.kind === 'refused' ? permit.reason : 'allowed');

  async function planned(page: TestPage, command: Command): Promise<Plan> {
    const plan = await page.call('planCommand', command);
    if (!plan.ok) throw new Error(plan.error.code);
    return plan.value;
  }

  async function until(page: TestPage, command: Command, reason: string): Promise<Plan> {
    const isSo = async () => {
      const plan = await planned(page, command);
      return reasonOf(plan) === reason ? plan : null;
    };
    const plan = await waitFor(isSo, { what: `${command.kind}: ${reason}` });
    return plan;
  }

  async function run(page: TestPage, plan: Plan): Promise<Outcome> {
    const outcome = await page.call('runCommand', plan);
    if (!outcome.ok) throw new Error(outcome.error.code);
    return outcome.value;
  }

  it('the survivor becomes leader after ten minutes, and the dead servers are then removed', async () => {
    const page = startTestPage({
      commands: () =>
        Promise.resolve((deps) => createCommands({ ...deps, model: () => leaderlessLonger(deps.model(), skipped) })),
    });
    pages.push(page);
    const { user, password } = cluster.logins.admin;
    // The survivor must not be the leader: the time without a leader is measured from when the leader was last seen.
    const leader = await cluster.waitForMetaLeader();
    const [survivor = ''] = cluster.servers.flatMap(({ name }) => (name === leader ? [] : [name]));
    const lost = cluster.servers.flatMap(({ name }) => (name === survivor ? [] : [name]));
    const connected = await page.call('connect', {
      urls: [cluster.server(survivor).wsUrl],
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(connected).toMatchObject({ ok: true });
    const row = page.watch('cluster');
    await row.until((rows) => only(rows).metas[0]?.quorum.have === 3, 'three peers');
    // A removal asks for confirmation of whatever the page has not read, and of data that the survivor lacks.
    const isRead = ({ access, streams }: ClusterRow['accounts'][number]) =>
      access !== 'unknown' && streams !== 'unknown';
    await row.until((rows) => only(rows).accounts.length === 2 && only(rows).accounts.every(isRead), 'both accounts');
    const isReplicated = ({ replicas }: StreamModel) =>
      replicas.filter(({ state }) => state?.messages === 10).length === 3;
    await page.watch('streams').until((rows) => rows.some(isReplicated), 'all messages on all replicas');
    await until(page, rescue, 'hasLeader');
    for (const name of lost) await cluster.kill(name);
    await row.until((rows) => only(rows).metas[0]?.leadership.kind === 'noQuorum', 'the loss of the quorum', 40_000);
    if (!isAtLeast(line, 2, 15)) {
      await until(page, rescue, 'versionTooOld');
      return;
    }
    await until(page, rescue, 'tooSoon');
    // After a real ten minutes, it would report no leader of any group; here that takes up to 20 s.
    const forgot = async () => {
      const own = (await cluster.monitor(survivor, '/jsz?streams=true')) as Jsz;
      return !own.meta_cluster?.leader && streamsIn(own).every((stream) => !stream.cluster?.leader);
    };
    await waitFor(forgot, { what: 'no leader, as reported by the server itself', timeoutMs: 60_000 });
    skipped = rescueAfter;
    const plan = await until(page, rescue, 'allowed');
    expect(plan.effect).toMatchObject({ survivors: [survivor], missing: lost, cluster: cluster.clusterName });
    expect(await run(page, plan)).toMatchObject({ kind: 'verified', result: { leader: survivor } });
    const rescued = (await cluster.monitor(survivor, '/jsz')) as Jsz;
    expect(rescued.meta_cluster).toMatchObject({ leader: survivor, rescue: true });
    const isRescue = ({ code }: Finding) => code === 'metaRescue';
    await page
      .watch('incidents')
      .until((rows) => rows.some(({ findings }) => findings.some(isRescue)), 'the rescue among the findings');
    for (const name of lost) {
      const removal: Command = {
        kind: 'serverRemove',
        domain: hub,
        target: { kind: 'server', name: serverName(name) },
        givenUp: { streams: 0, accounts: [] },
      };
      expect(await run(page, await until(page, removal, 'allowed'))).toMatchObject({ kind: 'verified' });
    }
    const jsz = (await cluster.monitor(survivor, '/jsz?streams=true')) as Jsz;
    expect(jsz.meta_cluster?.cluster_size).toBe(1);
    expect(streamsIn(jsz).find(({ name }) => name === 'KEPT')?.state.messages).toBe(10);
  }, 120_000);
});
