import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import type { TopologyLink, TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { halfOf, spread, withOneBelow } from './box-layout.ts';
import { hubOf, partsOf, placeLeafs, rowsOf, type LeafPart } from './leaf-rows.ts';
import type { GraphNodePosition, Ring } from './node-position.ts';
import { angleAt, dotRadius, plateHalf, plateWidth, shapeOf } from './ring-shape.ts';

/** A leaf node, drawn next to its hub's box. `name` is `null` if no server reports it. */
interface LeafPlace extends GraphNodePosition, LeafPart {}

export interface TopologyLayout {
  readonly width: number;
  readonly height: number;
  readonly rings: readonly Ring[];
  readonly servers: ReadonlyMap<ServerName, GraphNodePosition>;
  readonly leafs: readonly LeafPlace[];
  /** The number of leaf nodes not drawn, all of them healthy. */
  readonly moreLeafs: number;
}

/**
 * Lays out the graph arithmetically, without a layout engine: clusters are boxes side by side, with their leaf nodes in
 * attached rows. `nameless` labels a box whose cluster is unknown.
 */
export function layOut(topology: TopologyModel, width: number, nameless = ''): TopologyLayout {
  const { boxes: all, leafs, moreLeafs } = partsOf(topology);
  const boxes = all.toSorted((a, b) => Number(a.name === null) - Number(b.name === null));
  const hanging = groupByHubBox(
    leafs,
    boxes.map(({ servers }) => servers),
  );
  const blocks = boxes.map((cluster, index) => {
    const shape = shapeOf(cluster, boxes.length > 1 ? halfOf(width) : width, nameless);
    return { shape, rows: rowsOf(hanging[index] ?? [], shape.halfWidth, width) };
  });
  const sizes = blocks.map(({ shape, rows }) => ({
    halfWidth: Math.max(shape.halfWidth, rows.halfWidth),
    halfHeight: shape.halfHeight + rows.height / 2,
  }));
  // Servers with an unknown cluster have no gateways, so keep them clear of the others' gateway lines.
  const aside = boxes.length > 2 && boxes.at(-1)?.name === null ? sizes.at(-1) : undefined;
  const spots = aside ? withOneBelow(spread(sizes.slice(0, -1), width), aside) : spread(sizes, width);
  // If two boxes are stacked, the upper one's leaf nodes go above it so that gateway lines do not cross them.
  const isAbove = (index: number) => spots.stacked && index === 0;
  const rings = blocks.map(({ shape, rows }, index): Ring => {
    const spot = spots.places[index] ?? { x: 0, y: 0 };
    const y = spot.y + ((isAbove(index) ? 1 : -1) * rows.height) / 2;
    return { ...shape, x: spot.x, y, middle: { x: spot.x, y: y + shape.drop } };
  });
  const servers = new Map<ServerName, GraphNodePosition>();
  for (const ring of rings) {
    for (const [index, name] of ring.cluster.servers.entries()) servers.set(name, onRing(ring, index, name));
  }
  const placed = rings.flatMap((ring, index): readonly LeafPlace[] => {
    const above = isAbove(index);
    const rows = blocks[index]?.rows ?? rowsOf([], ring.halfWidth, width);
    const y = ring.y + (above ? -1 : 1) * ring.halfHeight;
    return placeLeafs(hanging[index] ?? [], { ...rows, x: ring.x, y, above }, servers);
  });
  for (const leaf of placed) if (leaf.name !== null) servers.set(leaf.name, leaf);
  return { width: spots.width, height: spots.height, rings, servers, leafs: placed, moreLeafs };
}

/** Groups leaf nodes by their hub's box. Those whose hub is not drawn attach to the first box. */
function groupByHubBox(
  leafs: readonly LeafPart[],
  boxes: readonly (readonly ServerName[])[],
): readonly (readonly LeafPart[])[] {
  const boxOf = (leaf: LeafPart) => {
    const hub = hubOf(leaf);
    return Math.max(
      0,
      boxes.findIndex((names) => hub !== null && names.includes(hub)),
    );
  };
  return boxes.map((_, index) => leafs.filter((leaf) => boxOf(leaf) === index));
}

function onRing(ring: Ring, index: number, name: ServerName): GraphNodePosition {
  const { middle, radius, roomy, cluster } = ring;
  const angle = angleAt(index, cluster.servers.length);
  const half = roomy ? ([plateWidth(name) / 2, plateHalf] as const) : ([dotRadius, dotRadius] as const);
  return { x: middle.x + radius * Math.cos(angle), y: middle.y + radius * Math.sin(angle), angle, half, ring };
}

interface GraphShape {
  readonly x: number;
  readonly y: number;
  readonly half: readonly [number, number];
}

/** Returns a line from the edge of one plate, dot or box to the edge of another. */
export function lineBetween(a: GraphShape, b: GraphShape) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = Math.hypot(dx, dy) || 1;
  const [ux, uy] = [dx / length, dy / length];
  const edge = ({ half: [wide, high] }: GraphShape) =>
    Math.min(wide / Math.abs(ux || 1e-9), high / Math.abs(uy || 1e-9));
  return { x1: a.x + ux * edge(a), y1: a.y + uy * edge(a), x2: b.x - ux * edge(b), y2: b.y - uy * edge(b) };
}

/** Returns each pair of clusters joined by gateways once. */
export function gatewayPairs(links: readonly TopologyLink[]) {
  const pairs = new Map<
    string,
    { readonly clusters: readonly [ClusterName, ClusterName]; readonly links: TopologyLink[] }
  >();
  for (const link of links) {
    const { kind, fromCluster, toCluster } = link;
    if (kind !== 'gateway' || fromCluster === null || toCluster === null) continue;
    const clusters =
      fromCluster < toCluster ? ([fromCluster, toCluster] as const) : ([toCluster, fromCluster] as const);
    const key = clusters.join('\n');
    const pair = pairs.get(key) ?? { clusters, links: [] };
    pair.links.push(link);
    pairs.set(key, pair);
  }
  return [...pairs.values()];
}
