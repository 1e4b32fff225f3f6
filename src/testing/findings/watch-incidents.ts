import '../engine/websocket';
import type { Cluster } from '../../../scripts/cluster/cluster.ts';
import type { ConnectRequest } from '../../contract/features/sign-in';
import type { EngineDeps } from '../../engine/deps';
import { startTestPage } from '../engine/test-page';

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
