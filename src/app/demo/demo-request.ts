import type { ConnectRequest } from '../../engine/protocol';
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
