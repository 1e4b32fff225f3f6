import type { TopologyCluster } from '#domain/cluster/topology/topology-model.ts';
import { literal } from '#text/literal.ts';
import { widthInCharacters } from '#widgets/text-width.ts';

/** Half the height of a server's plate, in px. */
export const plateHalf = 14;
/** In px. */
export const dotRadius = 5.5;
/** The height of a box's header with the cluster name, in px. */
export const headHeight = 34;
/** Maximum name length on a plate and next to a dot. */
export const maxNameLengths = { plate: 16, dot: 14 } as const;

/** Rings of up to this many servers use plates. */
const maxPlateServers = 8;
/** Rings of up to this many servers draw every route: 66 lines. */
const maxFullMeshServers = 12;
/** The spacing of neighbouring names around a ring, in px. */
const step = 17;
/** The average character width of a name, in px. */
const character = 6.4;
/** The padding inside a box, in px. */
const pad = 18;
/** Half the height of a large ring with its names, so that the whole graph fits on a 900 px screen. */
const maxRingHalfHeight = 240;
/** The character width of a bold cluster name, in px. */
const boldCharacter = 7;
/** The gap between adjacent plates, in px: room for a round-trip label. */
const roundTrip = 74;

/** A cluster as a box with its servers on a circle. */
export interface RingShape {
  readonly cluster: TopologyCluster;
  readonly radius: number;
  /** A few servers are drawn as named plates; many as dots with their names around the ring. */
  readonly roomy: boolean;
  /** Whether every link is drawn. Otherwise only those with issues are, because a large full mesh is a black disc. */
  readonly whole: boolean;
  readonly halfWidth: number;
  readonly halfHeight: number;
  /**
   * How far the circle's centre is below the box's. It allows for the header, and for a triangle reaching further up
   * than down.
   */
  readonly drop: number;
}

/** Returns the size of a cluster's box for the available width, in px. `nameless` labels a cluster without a name. */
export function shapeOf(cluster: TopologyCluster, width: number, nameless: string): RingShape {
  const { name, servers } = cluster;
  const count = servers.length;
  const [roomy, whole] = [count <= maxPlateServers, count <= maxFullMeshServers];
  const plate = Math.max(0, ...servers.map(plateWidth)) / 2;
  const names = Math.max(0, ...servers.map((server) => textWidth(server, maxNameLengths.dot))) + 14;
  const reach = roomy ? { x: plate + pad, y: plateHalf + pad } : { x: names + pad, y: names + pad };
  const room = Math.min(width / 2 - reach.x, maxRingHalfHeight - reach.y);
  const radius = roomy ? plateRadius(count, plate) : dotsRadius(count, room);
  const corners = servers.map((_, index) => angleAt(index, count));
  const wide = Math.max(0, ...corners.map((angle) => Math.abs(Math.cos(angle)))) * radius;
  const up = Math.max(0, ...corners.map((angle) => -Math.sin(angle))) * radius;
  const down = Math.max(0, ...corners.map((angle) => Math.sin(angle))) * radius;
  const least =
    name === null
      ? (widthInCharacters(nameless) * boldCharacter) / 2 + pad
      : Math.min(140, textWidth(name, 40) / 2 + 56);
  return {
    cluster,
    radius,
    roomy,
    whole,
    halfWidth: Math.max(least, wide + reach.x),
    halfHeight: (up + down + headHeight) / 2 + reach.y - (roomy ? 4 : 0),
    drop: (up - down + headHeight) / 2,
  };
}

/** Large enough for a readable round-trip label between adjacent plates. */
function plateRadius(count: number, plate: number): number {
  if (count <= 1) return 0;
  const side = 2 * Math.sin(Math.PI / count);
  return Math.max(44 + count * 19, (2 * plate + (count <= 5 ? roundTrip : 16)) / side);
}

function dotsRadius(count: number, room: number): number {
  return Math.max(120, (count * step) / (2 * Math.PI), room);
}

/** Returns the angle in radians, clockwise from the top. Two servers are placed side by side. */
export function angleAt(index: number, count: number): number {
  return (2 * Math.PI * index) / count - (count === 2 ? Math.PI : Math.PI / 2);
}

/** The width of a server's plate with its mark and name, in px. */
export function plateWidth(name: string): number {
  return Math.round(textWidth(name, maxNameLengths.plate) + 36);
}

function textWidth(name: string, maxLength: number): number {
  return Math.min(widthInCharacters(literal(name)), maxLength) * character;
}
