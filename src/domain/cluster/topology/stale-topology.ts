import type { TopologyLink, TopologyModel, TopologyServer } from './topology-model.ts';

/** The topology once it is no longer updated: keeps the servers and links, and drops their state. */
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
