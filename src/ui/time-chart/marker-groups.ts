import { shareOf, type Marker, type TimeAxis } from './chart.ts';

/** Markers that are too close to be told apart. */
export interface MarkerGroup {
  /** Speaks for the group, with the worst tone of all. */
  readonly lead: Marker;
  readonly all: readonly Marker[];
  /** The side of its icon that has room for the label, if any. */
  readonly side: 'left' | 'right' | null;
}

/** In px. */
const iconRoom = 24;

/** An estimate in px. Chinese characters are twice as wide. */
function widthOf(label: string, others: number): number {
  const wide = label.match(/\p{Script=Han}/gu)?.length ?? 0;
  return (label.length + wide + (others > 0 ? 2 + String(others).length : 0)) * 6.6 + 8;
}

/** Groups the markers on an axis that is `width` px long, and labels as many as fit, the most important first. */
export function groupMarkers(markers: readonly Marker[], axis: TimeAxis, width: number): readonly MarkerGroup[] {
  const groups: { readonly x: number; readonly all: [Marker, ...Marker[]] }[] = [];
  const shown = markers.filter(({ at }) => at >= axis.from).sort((a, b) => a.rank - b.rank || b.at - a.at);
  for (const marker of shown) {
    const x = shareOf(axis, marker.at) * width;
    const near = groups.find((group) => Math.abs(group.x - x) < iconRoom);
    if (near) near.all.push(marker);
    else groups.push({ x, all: [marker] });
  }
  const half = iconRoom / 2;
  const taken = groups.map(({ x }): readonly [number, number] => [x - half, x + half]);
  const take = (from: number, to: number) =>
    from >= 0 && to <= width && taken.every(([start, end]) => to <= start || from >= end) && taken.push([from, to]) > 0;
  return groups
    .map(({ x, all }) => {
      const [first] = all;
      const room = widthOf(first.label, all.length - 1);
      const tone = (['crit', 'warn'] as const).find((worst) => all.some((marker) => marker.tone === worst)) ?? null;
      const side = take(x + half, x + half + room) ? 'right' : take(x - half - room, x - half) ? 'left' : null;
      return { lead: { ...first, tone }, all: all.toSorted((a, b) => a.at - b.at), side } as const;
    })
    .sort((a, b) => a.lead.at - b.lead.at);
}
