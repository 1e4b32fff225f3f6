import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { rescueChecks, type Command } from '#domain/actions/commands/command.ts';
import { rescueAfter } from '#domain/actions/rules/meta-rescue.ts';
import { domainName } from '#domain/base/ids.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { leaderlessLonger } from '#testing/leaderless.ts';
import { createCommands } from './create-commands.ts';

interface Jsz {
  readonly meta_cluster?: { readonly leader?: string };
}

const rescue: Command = { kind: 'metaRescue', domain: domainName(''), checks: rescueChecks };

describe.each([
  { lost: 'three', left: 2 },
  { lost: 'four', left: 1 },
])('$lost of five servers lost, with one of them back on an empty disk', ({ left }) => {
  let cluster: Cluster;
  let page: TestPage;
  /** Added to the time without a leader (ms). */
  let skipped = 0;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line: newestLine })).path });
    await cluster.waitUntilHealthy();
  }, 60_000);
  afterAll(async () => {
    page.close();
    await cluster.dispose();
  });

  it('the servers that have the Raft log rescue the meta group, although the empty one refuses', async () => {
    const leader = await cluster.waitForMetaLeader();
    const others = cluster.servers.flatMap(({ name }) => (name === leader ? [] : [name]));
    const whole = others.slice(0, left);
    const [emptied = ''] = others.slice(left);
    page = startTestPage({
      commands: () =>
        Promise.resolve((deps) => createCommands({ ...deps, model: () => leaderlessLonger(deps.model(), skipped) })),
    });
    const { user, password } = cluster.logins.admin;
    const connected = await page.call('connect', {
      urls: whole.map((name) => cluster.server(name).wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(connected).toMatchObject({ ok: true });
    const row = page.watch('cluster');
    await row.until((rows) => only(rows).metas[0]?.quorum.have === 5, 'five peers');
    await Promise.all(cluster.servers.flatMap(({ name }) => (whole.includes(name) ? [] : [cluster.kill(name)])));
    cluster.wipe(emptied);
    await cluster.start(emptied);
    const responding = [...whole, emptied].sort();
    await row.until((rows) => only(rows).metas[0]?.quorum.have === responding.length, 'the responding servers', 60_000);
    // After a real ten minutes, no server would still report a leader; here that takes up to 20 s.
    for (const name of responding) {
      const hasForgotten = async () => !((await cluster.monitor(name, '/jsz')) as Jsz).meta_cluster?.leader;
      await waitFor(hasForgotten, { what: `no leader, as reported by ${name}` });
    }
    skipped = rescueAfter;
    const plan = await waitFor(
      async () => {
        const made = await page.call('planCommand', rescue);
        return made.ok && made.value.permit.kind === 'allowed' ? made.value : null;
      },
      { what: 'a permit for the rescue' },
    );
    expect(plan.basis.members).toEqual(responding);
    const outcome = await page.call('runCommand', plan);
    expect(outcome).toMatchObject({
      ok: true,
      value: {
        kind: 'verified',
        result: { kind: 'leads' },
        rescue: responding.map((server) => ({
          server,
          refused: server === emptied ? (expect.stringContaining('log is empty') as unknown) : null,
        })),
      },
    });
    const leads = async () => ((await cluster.monitor(emptied, '/jsz')) as Jsz).meta_cluster?.leader;
    expect(whole).toContain(await waitFor(leads, { what: 'a leader, as reported by the empty server' }));
  }, 180_000);
});
