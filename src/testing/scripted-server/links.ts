/** The connections of a simulated cluster: fully connected, except as specified here. */
export interface ScriptedLinks {
  /** Pairs without a route, as `n1 n2`. Directional: the second server still lists the first. */
  readonly cut: Set<string>;
  /** Round-trip time of a route (ms). */
  rtt: (from: string, to: string) => number;
  /** Leaf connections, as `leaf hub`. */
  readonly leafs: Set<string>;
}

export function fullyConnectedLinks(): ScriptedLinks {
  return { cut: new Set(), rtt: () => 0.4, leafs: new Set() };
}

/** Cuts a route at both ends. */
export function cutRoute({ links }: { readonly links: ScriptedLinks }, a: string, b: string): void {
  links.cut.add(`${a} ${b}`).add(`${b} ${a}`);
}
