/** How each mode of the console is told about running streaming servers. */
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import type { ServedStreaming } from '#scripts/service/for-cluster.ts';
import type { StreamingServers } from './system.ts';

/** The entry for `streaming` in `config.json`. */
export function pageAddress(name: string, { clusterId, servers }: StreamingServers): StreamingAddress {
  return { name, clusterId, urls: servers.map(({ wsUrl }) => wsUrl), monitors: servers.map((one) => one.monitorUrl) };
}

/** What the demo's page gets in exchange for its code. */
export function pageAccess(name: string, system: StreamingServers): ServedStreaming {
  return { ...pageAddress(name, system), login: { user: system.user, password: system.password } };
}

export function serviceAccess(name: string, system: StreamingServers): ServedStreaming {
  return { ...pageAccess(name, system), urls: system.servers.map(({ url }) => url) };
}
