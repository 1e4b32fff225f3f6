import '#testing/engine/websocket.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { startTestPage } from '#testing/engine/test-page.ts';

/** Connects an engine to a cluster as its system account user. Tests of either runner can use it. */
export async function watchIncidents(cluster: Cluster, request: Partial<ConnectRequest>, deps: Partial<EngineDeps>) {
  const page = startTestPage(deps);
  const connected = await page.call('connect', {
    urls: cluster.servers.filter(({ kind }) => kind !== 'leaf').map(({ wsUrl }) => wsUrl),
    credentials: request.credentials ?? { kind: 'password', ...cluster.logins.admin },
    inboxPrefix: null,
    accountPrefix: '{account}.$JS.API',
    ...request,
  });
  if (!connected.ok) throw new Error(`the engine could not connect: ${JSON.stringify(connected.error)}`);
  const incidents = page.watch('incidents');
  await incidents.until(() => true, 'the rules');
  return { page, incidents };
}
