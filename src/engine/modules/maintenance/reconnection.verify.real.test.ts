import '../../../testing/engine/websocket';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '../../../../scripts/cluster/cluster.mjs';
import { describeLines } from '../../../../scripts/nats-server/describe-lines.mjs';
import { ensureNatsServer } from '../../../../scripts/nats-server/ensure.mjs';
import { serverName } from '../../../domain/base/ids';
import { startTestPage } from '../../../testing/engine/test-page';

describeLines('2.10')('a page connected to one end of a cut route, on %s', (line) => {
  it('moves to the server that joins both, and then lets an end stop', { timeout: 150_000 }, async () => {
    const { path } = await ensureNatsServer({ line });
    const cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], separateRoutes: true });
    onTestFinished(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const page = startTestPage();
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
      servers.until(
        (rows) => rows.filter(({ presence }) => presence.kind === 'answering').length === count,
        `${count}`,
      );
    await answering(3);
    cluster.cutRoute('n2', 'n3');
    await answering(2);

    const decisionOn = (name: string) => page.watch('stopDecision', { server: serverName(name) });
    await decisionOn('n2').until(([decision]) => decision?.blockers.length === 0, 'n2 may stop', 60_000);
    const [joining] = await decisionOn('n1').until((rows) => rows.length > 0, 'a decision on n1');
    expect(joining?.blockers).toContainEqual({ kind: 'routes', cuts: [['n2', 'n3']] });
  });
});
