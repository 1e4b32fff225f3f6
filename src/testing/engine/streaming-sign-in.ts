import type { StreamingServers } from '#scripts/streaming/system.ts';
import type { StreamingSignIn } from '#domain/streaming/system/system.ts';

export function signInTo(
  { servers, user, password }: StreamingServers,
  more: Partial<StreamingSignIn> = {},
): StreamingSignIn {
  return {
    ...{ name: 'old', clusterId: null, credentials: { kind: 'password', user, password }, inboxPrefix: null },
    urls: servers.map(({ wsUrl }) => wsUrl),
    monitors: servers.map(({ monitorUrl }) => monitorUrl),
    ...more,
  };
}
