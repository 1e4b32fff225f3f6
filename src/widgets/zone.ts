import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isZoneTag } from '#domain/cluster/model/zones.ts';

/** Returns a lookup from server name to zone tag, which is empty if the server has none. */
export function zoneOf(servers: readonly ServerModel[]): (server: string) => string {
  const tags = new Map<string, string>(servers.map((server) => [server.name, server.tags.find(isZoneTag) ?? '']));
  return (server) => tags.get(server) ?? '';
}
