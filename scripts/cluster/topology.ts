/** A server's position in the topology. */
export interface Place {
  /** A meta group peer, a standalone server, or a leaf node with its own JetStream domain. */
  kind: 'member' | 'single' | 'leaf';
  /** As reported by the server; one without a cluster reports its own name. */
  cluster: string;
  /** JetStream domain; by default only leaf nodes have one. */
  domain?: string;
  tags: string[];
}

export interface Topology {
  /** Of the topology. */
  name: string;
  /** Of the initial servers. */
  names: string[];
  /** Names; multiple clusters are joined by gateways. */
  clusters: string[];
  /** Throws if the position cannot be derived from the name. */
  placeOf: (name: string) => Place;
}

/**
 * One cluster.
 * @param names defaults to `n1` to `n5`
 */
export function oneCluster(clusterName: string, names: string[] = ['n1', 'n2', 'n3', 'n4', 'n5']): Topology {
  return {
    name: clusterName,
    names,
    clusters: [clusterName],
    placeOf: (name) => ({ kind: 'member', cluster: clusterName, tags: zoneOf(name) }),
  };
}

const joined = ['c1', 'c2'];

/**
 * Two clusters of three servers, joined by gateways into one meta group of six, and a leaf node connected to `c1`. A
 * server's name determines its place: `n4-c2` would join `c2`, and `leaf2` would be another leaf node.
 * @param names defaults to `n1-c1` to `n3-c1`, `n1-c2` to `n3-c2` and `leaf1`
 */
export function superCluster(names?: string[]): Topology {
  return {
    name: joined.join('+'),
    names: names ?? [...joined.flatMap((cluster) => [1, 2, 3].map((n) => `n${n}-${cluster}`)), 'leaf1'],
    clusters: joined,
    placeOf: (name) => {
      const cluster = joined.find((one) => name.endsWith(`-${one}`));
      if (cluster !== undefined) return { kind: 'member', cluster, tags: zoneOf(name) };
      return leafPlace(name) ?? unplaced(name);
    },
  };
}

export const hubName = 'central';

/**
 * A cluster of three servers as the hub, and two leaf nodes, each with a JetStream domain of its own. Leaf nodes that are
 * named `leaf1a`, `leaf1b` and so on form a cluster.
 * @param names defaults to `n1` to `n3`, `leaf1` and `leaf2`
 */
export function hubAndEdges(names: string[] = ['n1', 'n2', 'n3', 'leaf1', 'leaf2']): Topology {
  const hub = oneCluster(hubName, names);
  return { ...hub, placeOf: (name) => leafPlace(name) ?? hub.placeOf(name) };
}

/**
 * Servers without a meta group: the standalone `hub`, and `leaf1`, a leaf node connected to it with its own JetStream
 * domain.
 * @param names the first is the standalone server
 */
export function singleServers(names: string[] = ['hub', 'leaf1']): Topology {
  return {
    name: 'hub',
    names,
    clusters: ['hub'],
    placeOf: (name) => {
      if (name === names[0]) return { kind: 'single', cluster: name, tags: [] };
      return leafPlace(name) ?? unplaced(name);
    },
  };
}

function leafPlace(name: string): Place | undefined {
  const [, leaf] = /^leaf(\d+)[a-z]?$/.exec(name) ?? [];
  return leaf === undefined
    ? undefined
    : { kind: 'leaf', cluster: `leaf${leaf}`, domain: `edge${leaf}`, tags: ['edge'] };
}

function unplaced(name: string): never {
  throw new Error(
    `cannot determine where ${name} belongs: servers are named like n4-c1 or n4-c2, leaf nodes like leaf2`,
  );
}

/** Derived from the name rather than the position, so that a server keeps its zone when others are added or removed. */
const zoneOf = (name: string) => [`az:${'abc'[(Number(/\d+/.exec(name)?.[0] ?? 1) + 2) % 3]}`];
