import type { ServerName } from '#domain/base/ids.ts';
import { hasIssue } from '#domain/cluster/topology/tally.ts';
import type { TopologyCluster, TopologyLink, TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import type { GraphNodePosition } from './node-position.ts';
import { plateHalf, plateWidth } from './ring-shape.ts';

/** A standalone leaf node, or the unnamed far end of a leaf node connection. */
export interface LeafPart {
  readonly key: string;
  readonly name: ServerName | null;
  readonly links: readonly TopologyLink[];
}

/** Maximum leaf nodes drawn. */
const maxLeafNodes = 24;
const gap = 24;
/** The height of a row including its captions, in px. */
const row = 74;
/** The gap between a box and its first row, in px. */
const first = 46;

/** Standalone leaf nodes attach to their hub's box; everything else becomes a box. */
export function partsOf({ clusters, links }: TopologyModel) {
  const leafLinks = links.filter(({ kind }) => kind === 'leaf');
  const byLeaf = group(leafLinks);
  const single = new Set<ServerName>();
  const boxes: TopologyCluster[] = [];
  for (const cluster of clusters) {
    const alone = cluster.servers.filter((name) => isAlone(cluster, name, byLeaf));
    alone.forEach((name) => single.add(name));
    const rest = cluster.servers.filter((name) => !single.has(name));
    if (rest.length > 0 || (cluster.kind === 'outside' && alone.length === 0))
      boxes.push({ ...cluster, servers: cluster.kind === 'outside' ? [] : rest });
  }
  const named = [...single].map((name): LeafPart => ({ key: name, name, links: byLeaf.get(name) ?? [] }));
  const nameless = leafLinks.filter(({ to }) => to === null);
  const all = [...named, ...nameless.map((link): LeafPart => ({ key: link.key, name: null, links: [link] }))];
  const odd = all.filter((part) => part.links.some(hasIssue));
  const leafs = all.length <= maxLeafNodes ? all : odd.slice(0, maxLeafNodes);
  return { boxes, leafs, moreLeafs: all.length - leafs.length };
}

function group(links: readonly TopologyLink[]): ReadonlyMap<ServerName, readonly TopologyLink[]> {
  const linked = links.filter(({ to }) => to !== null);
  return Map.groupBy(linked, ({ from }) => from);
}

function isAlone(
  { name, kind, servers }: TopologyCluster,
  server: ServerName,
  byLeaf: ReadonlyMap<ServerName, readonly TopologyLink[]>,
): boolean {
  return byLeaf.has(server) && (name === null || (kind !== 'core' && servers.length === 1));
}

/** Returns a leaf node's hub, or the first if it has several. */
export function hubOf(leaf: LeafPart): ServerName | null {
  return hubsOf(leaf)[0] ?? null;
}

function hubsOf({ links }: LeafPart): readonly ServerName[] {
  return links.map(({ from, to }) => to ?? from);
}

export interface LeafRowLayout {
  readonly perRow: number;
  readonly halfWidth: number;
  readonly height: number;
}

/** Returns the space for one box's leaf nodes in px. It may be wider than the box. */
export function rowsOf(leafs: readonly LeafPart[], halfWidth: number, width: number): LeafRowLayout {
  if (leafs.length === 0) return { perRow: 1, halfWidth, height: 0 };
  const wide = Math.max(2 * halfWidth, Math.min(width, pitchOf(leafs) * Math.min(leafs.length, 6)));
  const perRow = Math.max(1, Math.floor(wide / pitchOf(leafs)));
  return { perRow, halfWidth: wide / 2, height: first + row * Math.ceil(leafs.length / perRow) - 30 };
}

function pitchOf(leafs: readonly LeafPart[]): number {
  return Math.max(88, ...leafs.map(({ name }) => plateWidth(name ?? '?'))) + gap;
}

interface Hanging extends LeafRowLayout {
  /** The centre of the box. */
  readonly x: number;
  /** The edge of the box that they attach to. */
  readonly y: number;
  /** Placed above the box because another box is below. */
  readonly above: boolean;
}

/** Places each leaf node as close to its hub as possible, with no other server of the box in between. */
export function placeLeafs(
  leafs: readonly LeafPart[],
  { x, y, above, perRow, halfWidth }: Hanging,
  servers: ReadonlyMap<ServerName, GraphNodePosition>,
) {
  const pitch = pitchOf(leafs);
  const hubs = (leaf: LeafPart) => hubsOf(leaf).flatMap((name) => servers.get(name) ?? []);
  const sorted = leafs.toSorted((a, b) => (hubs(a)[0]?.x ?? x) - (hubs(b)[0]?.x ?? x));
  const rows = Array.from({ length: Math.ceil(sorted.length / perRow) }, (_, index) =>
    sorted.slice(index * perRow, (index + 1) * perRow),
  );
  return rows.flatMap((some, index) => {
    const high = y + (above ? -1 : 1) * (first + index * row);
    const wished = some.map((leaf) => clearX(hubs(leaf), high, servers, x));
    const xs = apart(wished, pitch, x - halfWidth + pitch / 2, x + halfWidth - pitch / 2);
    return some.map((leaf, at) => ({
      ...leaf,
      x: xs[at] ?? x,
      y: high,
      angle: above ? -Math.PI / 2 : Math.PI / 2,
      half: [plateWidth(leaf.name ?? '?') / 2, plateHalf] as const,
      ring: null,
    }));
  });
}

const offsets = [0, -40, 40, -80, 80, -120, 120, -160, 160];

/** Returns the x closest to the first hub from which straight lines to all hubs miss the other servers. */
function clearX(
  hubs: readonly GraphNodePosition[],
  y: number,
  servers: ReadonlyMap<ServerName, GraphNodePosition>,
  middle: number,
): number {
  const [first] = hubs;
  if (first === undefined) return middle;
  const isClear = (x: number) =>
    hubs.every((hub) =>
      [...servers.values()].every(
        (place) => place === hub || place.ring !== hub.ring || !isBetween(hub, { x, y }, place),
      ),
    );
  return first.x + (offsets.find((dx) => isClear(first.x + dx)) ?? 0);
}

function isBetween(
  from: GraphNodePosition,
  to: { readonly x: number; readonly y: number },
  { x, y, half }: GraphNodePosition,
): boolean {
  return Array.from({ length: 40 }, (_, index) => index / 40).some((share) => {
    const [px, py] = [from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share];
    return Math.abs(px - x) < half[0] + 6 && Math.abs(py - y) < half[1] + 6;
  });
}

/** Spreads positions that are too close: first to the right, then back within bounds. */
function apart(wished: readonly number[], pitch: number, left: number, right: number): readonly number[] {
  const xs = wished.map((x) => Math.min(Math.max(x, left), Math.max(left, right)));
  for (let at = 1; at < xs.length; at++) xs[at] = Math.max(xs[at] ?? 0, (xs[at - 1] ?? 0) + pitch);
  const over = Math.max(0, (xs.at(-1) ?? 0) - right);
  if (over > 0) {
    for (let at = xs.length - 1, maxX = right; at >= 0; at--, maxX = (xs[at + 1] ?? 0) - pitch)
      xs[at] = Math.min(xs[at] ?? 0, maxX);
  }
  return xs;
}
