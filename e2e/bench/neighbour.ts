import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as measureFor } from 'node:timers/promises';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { report } from '#scripts/test/bench-results.ts';
import { Codec } from '#engine/codec.ts';
import { clientUrl } from '#e2e/support/service.ts';
import { ask, buildOf, openSocket, signIn } from '#e2e/support/service-client.ts';
import { startWorld } from '#e2e/support/world.ts';
import { Watching } from './watching.ts';

/** Visits a small cluster again and again, while the same service reads a large one for the first time. */
export async function reportNeighbour(large: Cluster, size: string) {
  const small = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const { servers, logins, dir } = small.cluster;
  const context = join(dir, 'small.json');
  writeFileSync(context, JSON.stringify({ url: clientUrl(servers[0]!), ...logins.admin }));
  const { service } = await Watching.start(large, 0, ['--context', context]);
  await waitFor(() => service.output().includes('[small] Connected'), { what: 'the small cluster' });
  const build = await buildOf(service, await signIn(service, service.address));
  const visit = async (id: string) => {
    const headers = await signIn(service, service.address);
    await ask(service, 'GET', '/clusters', headers);
    const { socket, messages } = await openSocket({ url: `${service.url}/clusters/${id}` }, headers, build);
    socket.send(new Codec().encode({ type: 'watch', id: 1, topic: 'servers', filter: {} }));
    await waitFor(() => messages.some(({ type }) => type === 'patch'), { what: 'the servers', intervalMs: 3 });
    socket.close();
  };
  const visits = async (id: string) => {
    const times = [];
    for (const end = performance.now() + 45_000; performance.now() < end;) {
      const begun = performance.now();
      await visit(id);
      times.push(performance.now() - begun);
      await measureFor(250);
    }
    return times;
  };
  const [own, beside] = await Promise.all([visits(large.logins.admin.user), visits('small')]);
  report(`${size}: sign-in to first rows while they are read`, 'ms', own);
  report(`${size}: the same for a small cluster beside it`, 'ms', beside);
  await service.stop();
  await small.dispose();
}
