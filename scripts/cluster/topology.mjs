// @ts-check
/**
 * @typedef {object} Place a server's position in the topology
 * @property {'member' | 'single' | 'leaf'} kind a meta group peer, a standalone server, or a leaf node with its own JetStream domain
 * @property {string} cluster as reported by the server; one without a cluster reports its own name
 * @property {string} [domain] JetStream domain; by default only leaf nodes have one
 * @property {string[]} tags
 */

/**
 * @typedef {object} Topology
 * @property {string} name of the topology
 * @property {string[]} names of the initial servers
 * @property {string[]} clusters names; multiple clusters are joined by gateways
 * @property {(name: string) => Place} placeOf throws if the position cannot be derived from the name
 */

/**
 * One cluster.
 * @param {string} clusterName
 * @param {string[]} [names] defaults to `n1` to `n5`
 * @returns {Topology}
 */
export function oneCluster(clusterName, names = ['n1', 'n2', 'n3', 'n4', 'n5']) {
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
 * @param {string[]} [names] defaults to `n1-c1` to `n3-c1`, `n1-c2` to `n3-c2` and `leaf1`
 * @returns {Topology}
 */
export function superCluster(names) {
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
 * @param {string[]} [names] defaults to `n1` to `n3`, `leaf1` and `leaf2`
 * @returns {Topology}
 */
export function hubAndEdges(names = ['n1', 'n2', 'n3', 'leaf1', 'leaf2']) {
  const hub = oneCluster(hubName, names);
  return { ...hub, placeOf: (name) => leafPlace(name) ?? hub.placeOf(name) };
}

/**
 * Servers without a meta group: the standalone `hub`, and `leaf1`, a leaf node connected to it with its own JetStream
 * domain.
 * @param {string[]} [names] the first is the standalone server
 * @returns {Topology}
 */
export function singleServers(names = ['hub', 'leaf1']) {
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

/** @param {string} name @returns {Place | undefined} */
function leafPlace(name) {
  const [, leaf] = /^leaf(\d+)[a-z]?$/.exec(name) ?? [];
  return leaf === undefined
    ? undefined
    : { kind: 'leaf', cluster: `leaf${leaf}`, domain: `edge${leaf}`, tags: ['edge'] };
}

/** @param {string} name @returns {never} */
function unplaced(name) {
  throw new Error(
    `cannot determine where ${name} belongs: servers are named like n4-c1 or n4-c2, leaf nodes like leaf2`,
  );
}

/**
 * Derived from the name rather than the position, so that a server keeps its zone when others are added or removed.
 * @param {string} name
 */
const zoneOf = (name) => [`az:${'abc'[(Number(/\d+/.exec(name)?.[0] ?? 1) + 2) % 3]}`];
