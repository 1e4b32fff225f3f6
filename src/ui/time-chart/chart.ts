import type { ReactNode } from 'react';
import type { Tone } from '#ui/tone.ts';

/** Points at equal distances. `null`: unknown. */
export type Points = readonly (number | null)[];

/** Times in ms since 1970. The first point stands for the time from `first` to `first + step`. */
export interface TimeAxis {
  readonly from: number;
  readonly to: number;
  readonly first: number;
  readonly step: number;
}

/** For the parts of a quantity, in the order of their layers. */
export const seriesShades = ['series1', 'series2', 'series3', 'series4'] as const;

/** A quantity that is drawn alone is blue. Amber and red are for states. */
export type Shade = 'quantity' | (typeof seriesShades)[number] | 'warn' | 'crit' | 'muted';

export const shadeClass: Readonly<Record<Shade, string>> = {
  quantity: 'text-ramp-4',
  series1: 'text-series-1',
  series2: 'text-series-2',
  series3: 'text-series-3',
  series4: 'text-series-4',
  warn: 'text-warn',
  crit: 'text-crit',
  muted: 'text-text-3',
};

export interface Layer {
  readonly id: string;
  readonly label: string;
  /** Takes the label's place in the legend. */
  readonly name?: ReactNode;
  readonly shade: Shade;
  readonly values: Points;
  readonly latest: number | null;
}

/** One chart of several that share a time axis. */
export interface Lane {
  readonly id: string;
  readonly title: string;
  /** Stacked; the first is on top. */
  readonly layers: readonly Layer[];
  /** The lane is hatched where this is unknown. */
  readonly total: Points;
  /** The scale's step from one unit to the next. */
  readonly base: 1000 | 1024;
  readonly format: (value: number | null) => string;
  readonly formatScale: (value: number) => string;
  /** The main lane is twice as tall. */
  readonly isMain?: boolean;
}

/** Something that happened. It is drawn across all lanes. */
export interface Marker {
  readonly id: string;
  readonly at: number;
  readonly label: string;
  /** Shown unless it has a tone, which has its own mark. */
  readonly icon: ReactNode;
  readonly href: string;
  readonly tone: Extract<Tone, 'warn' | 'crit'> | null;
  /** Where markers are too close, the lowest rank speaks for the others. */
  readonly rank: number;
}

/** From 0 at the axis' start to 1 at its end. */
export function shareOf({ from, to }: TimeAxis, at: number): number {
  return Math.min(Math.max((at - from) / (to - from), 0), 1);
}

export function percent(share: number): string {
  return `${(share * 100).toFixed(2)}%`;
}
