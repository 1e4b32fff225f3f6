import type { ServerName } from '../../domain/base/ids';
import type { LinkEndStatus, TopologyLink } from '../../domain/cluster/topology/topology-model';

/** What the server of a row says of that of a column. */
export interface RouteMatrixCell {
  readonly row: number;
  readonly column: number;
  readonly link: TopologyLink;
  readonly word: LinkEndStatus;
}

/** Smaller ones could not be pointed at, px. */
const minCellSize = 7;

/** Side of a cell, px: as large as there is room for, but a few servers do not fill a page. */
export function cellSize(count: number, room: number): number {
  const highest = count <= 12 ? 40 : count <= 24 ? 26 : 16;
  return Math.max(minCellSize, Math.min(highest, Math.floor(room / Math.max(count, 1))));
}

/** Every n-th name is written, so that names stay apart. */
export function nameStep(size: number): number {
  return Math.ceil(12 / size);
}

/** Both ends of every link: what is one-way shows as a cell that has no twin across the diagonal. */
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

/** Step of a round trip on the ramp, by its place among all: the links of a cluster differ by little or by thousands. */
export function rampOf(links: readonly TopologyLink[]): (rtt: number | null) => RampStep {
  const sorted = links.flatMap(({ rtt }) => (rtt === null ? [] : [rtt])).sort((a, b) => a - b);
  const [lowest, highest] = [sorted[0] ?? 0, sorted.at(-1) ?? 0];
  // Less than twice the shortest, or less than a millisecond more, is all the same.
  if (highest < 2 * lowest || highest - lowest < 1) return () => 1;
  const [low, high] = [Math.log(Math.max(lowest, 0.01)), Math.log(highest)];
  return (rtt) => {
    if (rtt === null) return 1;
    const share = (Math.log(Math.max(rtt, 0.01)) - low) / (high - low);
    return steps[Math.min(4, Math.max(0, Math.floor(share * 5)))] ?? 1;
  };
}
