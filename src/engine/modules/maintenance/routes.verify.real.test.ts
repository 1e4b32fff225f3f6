import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine, type Line } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import { serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { startTestPage } from '#testing/engine/test-page.ts';

/** A page that is connected to n2, and knows all three servers. */
async function openPage(line: Line) {
  const { path } = await ensureNatsServer({ line });
  const cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], separateRoutes: true });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
  onTestFinished(() => page.close());
  const { user, password } = cluster.logins.admin;
  await page.call('connect', {
    urls: ['n2', 'n3', 'n1'].map((name) => cluster.server(name).wsUrl),
    credentials: { kind: 'password', user, password },
    inboxPrefix: null,
    accountPrefix: '{account}.$JS.API',
  });
  const servers = page.watch('servers');
  const answering = (count: number) =>
    servers.until((rows) => rows.filter(({ presence }) => presence.kind === 'answering').length === count, `${count}`);
  await answering(3);
  const decisionOn = (name: string) => page.watch('stopDecision', { server: serverName(name) });
  return { cluster, page, answering, decisionOn };
}

describeLines('2.10')('a page connected to one end of a cut route, on %s', (line) => {
  it('moves to the server that joins both, and then lets an end stop', { timeout: 150_000 }, async () => {
    const { cluster, answering, decisionOn } = await openPage(line);
    cluster.cutRoute('n2', 'n3');
    await answering(2);

    await decisionOn('n2').until(([decision]) => decision?.blockers.length === 0, 'n2 may stop', 60_000);
    const [joining] = await decisionOn('n1').until((rows) => rows.length > 0, 'a decision on n1');
    expect(joining?.blockers).toContainEqual({ kind: 'routes', cuts: [['n2', 'n3']] });
  });
});

it('a page knows of a stalled route by the time that it has the grant', async () => {
  const { cluster, page, decisionOn } = await openPage(newestLine);
  const [sender, receiver] = await Promise.all(
    ['n1', 'n3'].map((name) => connectAs(cluster, 'app', [cluster.server(name)])),
  );
  for (const client of [sender, receiver]) onTestFinished(() => client!.close());
  receiver!.subscribe('across', { callback: (_, message) => void message.respond() });
  await waitFor(() => sender!.request('across').then(() => true), { what: 'n1 reaches n3' });
  cluster.holdRoute('n1', 'n3');
  sender!.publish('across');
  await sender!.flush();

  const grant = { server: serverName('n2'), holder: pageHolder, until: localMs(Date.now() + 60_000) };
  expect(await page.call('takeStopGrant', grant)).toEqual({ ok: true, value: 'done' });
  const [decision] = await decisionOn('n2').until((rows) => rows.length > 0, 'a decision on n2');
  expect(decision?.blockers).toContainEqual({ kind: 'stalledRoutes', cuts: [['n1', 'n3']] });
});
