import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { startCluster, type Cluster } from './cluster.ts';
import type { Routez, Varz } from './monitoring.ts';
import { ServerProcess } from './server-process.ts';
import { waitFor } from './wait.ts';

const names = ['n1', 'n2', 'n3', 'n4', 'n5'];

describeLines('2.11')('nats-server %s with a relay for each route', (line) => {
  let cluster: Cluster;
  beforeAll(async () => {
    const { path: binary } = await ensureNatsServer({ line });
    cluster = await startCluster({ binary, separateRoutes: true });
    await cluster.waitUntilHealthy();
  }, 120_000);
  afterAll(() => cluster.dispose());

  /** Matched by id, because 2.9 does not report names. */
  const routez = (name: string) => cluster.monitor(name, '/routez') as Promise<Routez>;

  const routesOf = async (name: string) => {
    const ids = await Promise.all(names.map(async (other) => (await routez(other)).server_id));
    const { routes } = await routez(name);
    return names.filter((_, index) => routes.some(({ remote_id: id }) => id === ids[index]));
  };

  /** @param missing pairs, such as `n1 n4` */
  const untilMissing = (...missing: readonly string[]) =>
    waitFor(
      async () => {
        const found = await Promise.all(names.map(async (name) => ({ name, routes: await routesOf(name) })));
        const pairs = found.flatMap(({ name, routes }) =>
          names
            .filter((other) => other !== name && !routes.includes(other))
            .map((other) => [name, other].sort().join(' ')),
        );
        return [...new Set(pairs)].sort().join() === missing.join();
      },
      { what: `all routes but ${missing.join(', ') || 'none'}` },
    );

  /**
   * How many connections a server reported each time that the wait asked. A later count could be lower, because two servers
   * that dial each other at once can both close one as a duplicate, and then dial again.
   */
  const connectionsSeenUntilHealthy = async (name: string) => {
    const monitor = vi.spyOn(ServerProcess.prototype, 'monitor');
    await cluster.waitUntilHealthy();
    const replies = monitor.mock.settledResults.map(({ value }) => value as Partial<Routez & Varz> | undefined);
    monitor.mockRestore();
    return replies.flatMap((reply) => (reply?.routes && reply.server_name === name ? reply.routes.length : []));
  };

  test('a cut route is missing at both ends, even after a server restarts and redials', async () => {
    await untilMissing();
    cluster.cutRoute('n1', 'n4');
    await untilMissing('n1 n4');
    await cluster.restart('n4');
    await untilMissing('n1 n4');
    cluster.cutRoute('n4', 'n2');
    await untilMissing('n1 n4', 'n2 n4');
    cluster.joinRoute('n4', 'n1');
    cluster.joinRoute('n2', 'n4');
    await untilMissing();
  });

  test('a cluster is healthy only once every route that is not cut has all its connections', async () => {
    const leader = await cluster.waitForMetaLeader();
    const [a = '', b = ''] = names.filter((name) => name !== leader);
    // Three pooled connections to each other server, and one for the system account.
    const perRoute = 4;
    cluster.cutRoute(a, b);
    await untilMissing(`${a} ${b}`);
    expect(await connectionsSeenUntilHealthy(a)).toContain(3 * perRoute);
    cluster.joinRoute(a, b);
    expect(await connectionsSeenUntilHealthy(a)).toContain(4 * perRoute);
  });

  test('an added server gets relays, which are removed with it', async () => {
    await cluster.add('n6');
    cluster.cutRoute('n6', 'n2');
    await waitFor(async () => (await routez('n6')).routes.every(({ remote_name: name }) => name !== 'n2'), {
      what: 'n6 is cut from n2',
    });
    await cluster.remove('n6');
  });

  test('the advertised address has no listener, so servers stop dialling it', async () => {
    const config = readFileSync(cluster.server('n1').configPath, 'utf8');
    const port = Number(/advertise: "127\.0\.0\.1:(\d+)"/.exec(config)?.[1]);
    const errors: unknown[] = await once(connect({ host: '127.0.0.1', port }), 'error');
    expect(errors).toMatchObject([{ code: 'ECONNREFUSED' }]);
  });

  test('cutting a route that does not exist is rejected', () => {
    expect(() => cluster.cutRoute('n1', 'n9')).toThrow('there is no server n9');
    expect(() => cluster.cutRoute('n1', 'n1')).toThrow('no route joins n1 and n1');
  });
});

test('routes cannot be cut without relays', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['n1', 'n2'] });
  expect(() => cluster.cutRoute('n1', 'n2')).toThrow('separateRoutes');
  await cluster.dispose();
});
