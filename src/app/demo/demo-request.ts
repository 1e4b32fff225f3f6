import type { ConnectRequest } from '../../engine/protocol';
import type { EngineClient } from '../../state/engine-client';
import { installationSettings } from '../../state/installation';
import type { DemoCluster } from './demo';

export type DemoRole = 'admin' | 'observer';

/** Builds the request that signs in to the demo cluster. */
export function connectRequest(cluster: DemoCluster, role: DemoRole): ConnectRequest {
  const { user, password } = cluster.logins[role];
  return {
    urls: cluster.urls,
    credentials: { kind: 'password', user, password },
    inboxPrefix: role === 'observer' ? cluster.logins.observer.inboxPrefix : null,
    ...installationSettings(),
  };
}

/**
 * Adds the users of the accounts and of NATS Streaming for the admin, so that publishing, keys, objects, backups and the
 * move work at once. If one fails, those screens ask for credentials as on any other cluster.
 */
export async function signInToAccounts(client: EngineClient, cluster: DemoCluster, role: DemoRole): Promise<void> {
  if (role !== 'admin') return;
  const as = (login: DemoCluster['accounts'][number]) =>
    ({ credentials: { kind: 'password', ...login }, inboxPrefix: null }) as const;
  await Promise.all([
    ...cluster.streaming.map(({ login, ...address }) =>
      client.request('connectStreaming', { ...address, ...as(login) }),
    ),
    ...cluster.accounts.map((login) => client.request('connectAccount', { account: null, urls: [], ...as(login) })),
  ]);
}
