import type { ServerName } from '#domain/base/ids.ts';
import type { LeafFacts } from '#domain/replies/servers.ts';
import { endStatus, freshReport, type TopologySource } from './link-status.ts';
import { linkOf, type LinkMeasurement } from './links.ts';
import type { TopologyLink } from './topology-model.ts';

/** All servers' fresh leaf node reports. */
export type LeafTable = ReadonlyMap<ServerName, readonly LeafFacts[]>;

export function leafTable(source: TopologySource): LeafTable {
  const table = new Map<ServerName, readonly LeafFacts[]>();
  for (const name of source.servers.keys()) {
    const report = freshReport(source, source.reports.leafs, name);
    if (report) table.set(name, report.value);
  }
  return table;
}

/** The connections between one leaf node and one hub, as each end lists them. */
interface LeafConnection {
  readonly leaf: ServerName;
  readonly hub: ServerName;
  readonly byLeaf: LeafFacts[];
  readonly byHub: LeafFacts[];
}

/**
 * The leaf links listed by either end. No server reports which leaf nodes are expected, so none is ever missing. 2.9
 * names neither end, so its connections are attached to the server that lists them.
 */
export function leafsOf(source: TopologySource, table: LeafTable): readonly TopologyLink[] {
  const joints = new Map<string, LeafConnection>();
  const nameless: TopologyLink[] = [];
  for (const [name, leafs] of table) {
    for (const leaf of leafs) if (leaf.remote !== null) note(joints, name, leaf.remote, leaf);
    const unnamed = leafs.filter(({ remote }) => remote === null);
    if (unnamed.length > 0) nameless.push(namelessLink(source, name, unnamed));
  }
  return [...[...joints.values()].map((joint) => jointLink(source, table, joint)), ...nameless];
}

function note(joints: Map<string, LeafConnection>, name: ServerName, remote: ServerName, entry: LeafFacts): void {
  const isLeaf = entry.spoke === true;
  const [leaf, hub] = isLeaf ? [name, remote] : [remote, name];
  const key = `${leaf}\n${hub}`;
  const joint = joints.get(key) ?? { leaf, hub, byLeaf: [], byHub: [] };
  (isLeaf ? joint.byLeaf : joint.byHub).push(entry);
  joints.set(key, joint);
}

function jointLink(
  source: TopologySource,
  table: LeafTable,
  { leaf, hub, byLeaf, byHub }: LeafConnection,
): TopologyLink {
  const endStatuses = [
    endStatus(source, leaf, table.has(leaf) ? byLeaf.length > 0 : null),
    endStatus(source, hub, table.has(hub) ? byHub.length > 0 : null),
  ] as const;
  const readings = [byHub, byLeaf].filter((entries) => entries.length > 0).map(readingOf);
  return linkOf({
    kind: 'leaf',
    from: leaf,
    to: hub,
    fromCluster: clusterOf(source, leaf),
    toCluster: clusterOf(source, hub),
    endStatuses,
    readings,
  });
}

/** The report identifies neither the server's role nor the remote end. */
function namelessLink(source: TopologySource, name: ServerName, entries: readonly LeafFacts[]): TopologyLink {
  const endStatuses = [endStatus(source, name, true), 'outside'] as const;
  const fromCluster = clusterOf(source, name);
  return linkOf({
    kind: 'leaf',
    from: name,
    to: null,
    fromCluster,
    toCluster: null,
    endStatuses,
    readings: [readingOf(entries)],
  });
}

function clusterOf({ servers }: TopologySource, name: ServerName) {
  return servers.get(name)?.cluster ?? null;
}

/** The hub's end comes first, so accounts use the hub's names. */
function readingOf(entries: readonly LeafFacts[]): LinkMeasurement {
  return {
    connections: entries.length,
    accounts: entries.map(({ account }) => account),
    rtts: entries.flatMap(({ rtt }) => (rtt === null ? [] : [rtt])),
    pendingBytes: 0,
    compression: entries.find(({ compression }) => compression !== null)?.compression ?? null,
  };
}
