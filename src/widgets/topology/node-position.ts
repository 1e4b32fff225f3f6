import type { RingShape } from './ring-shape.ts';

/** A server's position in the graph, in px. */
export interface GraphNodePosition {
  readonly x: number;
  readonly y: number;
  /** The direction from a dot to its name, in radians. */
  readonly angle: number;
  /** Half the node's width and height. Lines end at its edge. */
  readonly half: readonly [number, number];
  /** `null` if the server is not in a box. */
  readonly ring: Ring | null;
}

/** A positioned cluster: a named box with its servers on a circle. */
export interface Ring extends RingShape {
  /** The centre of the box. */
  readonly x: number;
  readonly y: number;
  /** The centre of the circle. */
  readonly middle: { readonly x: number; readonly y: number };
}
