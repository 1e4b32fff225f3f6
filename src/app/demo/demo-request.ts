import type { ConnectRequest } from '#contract/features/sign-in.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { installationSettings } from '#state/installation.ts';
import type { DemoCluster } from './demo.tsx';

export type DemoRole = 'admin' | 'observer';

type DemoLogin = DemoCluster['accounts'][number];

function credentialsOf(login: DemoLogin | undefined): ConnectRequest['credentials'] {
  return login?.user ? { kind: 'password', user: login.user, password: login.password } : { kind: 'anonymous' };
}

/** Builds the request that signs in to the demo cluster. */
export function connectRequest(cluster: DemoCluster, role: DemoRole): ConnectRequest {
  const login = cluster.logins[role];
  return {
    urls: cluster.urls,
    credentials: credentialsOf(login),
    inboxPrefix: login?.inboxPrefix ?? null,
    ...installationSettings(),
  };
}

/**
 * Adds the users of the accounts and of NATS Streaming for the admin, so that publishing, keys, objects, backups and the
 * move work at once. If one fails, those screens ask for credentials as on any other cluster.
 */
export async function signInToAccounts(client: EngineClient, cluster: DemoCluster, role: DemoRole): Promise<void> {
  if (role !== 'admin') return;
  const as = (login: DemoLogin) => ({ credentials: credentialsOf(login), inboxPrefix: null }) as const;
  await Promise.all([
    ...cluster.streaming.map(({ login, ...address }) =>
      client.request('connectStreaming', { ...address, ...as(login) }),
    ),
    ...cluster.accounts.map((login) => client.request('connectAccount', { account: null, urls: [], ...as(login) })),
  ]);
}
