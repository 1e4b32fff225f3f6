import type { ServerName } from '#domain/base/ids.ts';
import type { LinkEndStatus, TopologyLink } from '#domain/cluster/topology/topology-model.ts';

/** What the row's server reports about the column's server. */
export interface RouteMatrixCell {
  readonly row: number;
  readonly column: number;
  readonly link: TopologyLink;
  readonly word: LinkEndStatus;
}

/** In px. Smaller cells would be too hard to point at. */
const minCellSize = 7;

/** Returns a cell's side in px: as large as fits, but capped so that a few servers do not fill the page. */
export function cellSize(count: number, room: number): number {
  const highest = count <= 12 ? 40 : count <= 24 ? 26 : 16;
  return Math.max(minCellSize, Math.min(highest, Math.floor(room / Math.max(count, 1))));
}

/** Only every n-th name is drawn, so that names do not overlap. */
export function nameStep(size: number): number {
  return Math.ceil(12 / size);
}

/**
 * Returns a cell for each end of every link. A one-way link shows as a cell without a counterpart across the diagonal.
 */
export function cellsOf(servers: readonly ServerName[], links: readonly TopologyLink[]): readonly RouteMatrixCell[] {
  const at = new Map(servers.map((name, index) => [name, index]));
  return links.flatMap((link) => {
    const [from, to] = [at.get(link.from), link.to === null ? undefined : at.get(link.to)];
    if (from === undefined || to === undefined) return [];
    return [
      { row: from, column: to, link, word: link.endStatuses[0] },
      { row: to, column: from, link, word: link.endStatuses[1] },
    ];
  });
}

export const steps = [1, 2, 3, 4, 5] as const;
export type RampStep = (typeof steps)[number];

/**
 * Maps a round-trip time to a colour step relative to all others, because a cluster's links may differ slightly or a
 * thousandfold.
 */
export function rampOf(links: readonly TopologyLink[]): (rtt: number | null) => RampStep {
  const sorted = links.flatMap(({ rtt }) => (rtt === null ? [] : [rtt])).sort((a, b) => a - b);
  const [lowest, highest] = [sorted[0] ?? 0, sorted.at(-1) ?? 0];
  // A spread of less than a factor of two, or less than a millisecond, counts as uniform.
  if (highest < 2 * lowest || highest - lowest < 1) return () => 1;
  const [low, high] = [Math.log(Math.max(lowest, 0.01)), Math.log(highest)];
  return (rtt) => {
    if (rtt === null) return 1;
    const share = (Math.log(Math.max(rtt, 0.01)) - low) / (high - low);
    return steps[Math.min(4, Math.max(0, Math.floor(share * 5)))] ?? 1;
  };
}
