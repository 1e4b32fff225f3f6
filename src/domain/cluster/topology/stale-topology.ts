import type { TopologyLink, TopologyModel, TopologyServer } from './topology-model';

/** What remains when nobody keeps the picture up to date any more: who there was, and no word on how things are. */
export function toStaleTopology(topology: TopologyModel): TopologyModel {
  return { ...topology, servers: topology.servers.map(toStaleServer), links: topology.links.map(toStaleLink) };
}

function toStaleServer(server: TopologyServer): TopologyServer {
  const presence = server.presence === null ? null : ({ kind: 'unknown' } as const);
  return { ...server, presence, mark: 'unknown', asOf: null };
}

function toStaleLink(link: TopologyLink): TopologyLink {
  const nothing = { rtt: null, slowest: null, outlier: null, pendingBytes: 0, connections: 0 };
  return { ...link, ...nothing, endStatuses: ['untold', 'untold'], state: 'unknown', mark: 'unknown' };
}
