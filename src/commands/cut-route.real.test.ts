import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { isProblem } from '#domain/cluster/diagnosis/incident.ts';
import { startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { createCommands } from './create-commands.ts';

describeLines('2.12')('a page connected to one end of a cut route, on %s', (line) => {
  let cluster: Cluster;
  let page: TestPage;
  beforeAll(async () => {
    const { path } = await ensureNatsServer({ line });
    cluster = await startCluster({ binary: path, separateRoutes: true });
  }, 60_000);
  afterAll(async () => {
    page.close();
    await cluster.dispose();
  });

  it('shows that the other end is running and never offers to remove it', async () => {
    await cluster.waitUntilHealthy();
    const leader = await cluster.waitForMetaLeader();
    const [here, there] = cluster.servers.map(({ name }) => name).filter((name) => name !== leader) as [string, string];
    page = startTestPage({ commands: () => Promise.resolve(createCommands) });
    const { user, password } = cluster.logins.admin;
    const answer = await page.call('connect', {
      urls: [cluster.server(here).wsUrl],
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(answer).toMatchObject({ ok: true });
    const servers = page.watch('servers');
    await servers.until((rows) => rows.filter(({ presence }) => presence.kind === 'answering').length === 5, 'five');
    cluster.cutRoute(here, there);
    await servers.until(
      (rows) => rows.some(({ name, presence }) => name === there && presence.kind === 'silent'),
      there,
    );
    const target = { kind: 'server', name: serverName(there) } as const;
    const wish: Command = {
      kind: 'serverRemove',
      domain: domainName(''),
      target,
      givenUp: { streams: 0, accounts: [] },
    };
    await waitFor(
      async () => {
        const plan = await page.call('planCommand', wish);
        return plan.ok && plan.value.permit.kind === 'refused' && plan.value.permit.reason === 'heardElsewhere';
      },
      { what: 'a refusal, since its leader still has contact with it', timeoutMs: 40_000 },
    );
    const incidents = page.watch('incidents');
    const causes = () =>
      incidents
        .rows()
        .filter(isProblem)
        .map(({ findings: [cause] }) => cause);
    await incidents.until(
      () =>
        causes()
          .map(({ code }) => code)
          .join() === 'routeMissing',
      'one incident',
      60_000,
    );
    expect(causes()[0]?.subjects.map(({ name }) => name)).toEqual([here, there]);
    // The server itself is as healthy as before.
    expect(await cluster.monitor(there, '/jsz')).toMatchObject({ meta_cluster: { leader } });
  }, 120_000);
});
