import type { ReactNode } from 'react';
import type { Period } from '#lib/period.ts';
import type { Tone } from '#ui/tone.ts';

/** One value for each step of an axis. `null`: unknown. */
export type Points = readonly (number | null)[];

/** Times in ms since 1970. Point `i` stands for the time from `edges[i]` to `edges[i + 1]`. */
export interface TimeAxis extends Period {
  readonly edges: readonly number[];
}

/** For the parts of a quantity, or the things that are compared. */
export const seriesShades = ['series-1', 'series-2', 'series-3', 'series-4', 'series-5'] as const;

/** A quantity that is drawn alone is blue. Amber and red are for states. */
export type Shade = 'quantity' | (typeof seriesShades)[number] | 'warn' | 'crit' | 'muted';

export function colourOf(shade: Shade): string {
  return `var(--${shade === 'quantity' ? 'ramp-4' : shade === 'muted' ? 'text-3' : shade})`;
}

export interface Layer {
  readonly id: string;
  readonly label: string;
  /** Takes the label's place in the legend. */
  readonly name?: ReactNode;
  readonly shade: Shade;
  /** Tells lines of one shade apart, as an SVG dash array. */
  readonly dash?: string | undefined;
  readonly values: Points;
  readonly latest: number | null;
}

/** One chart of several that share a time axis. */
export interface Lane {
  readonly id: string;
  readonly title: string;
  readonly layers: readonly Layer[];
  /** The layers are lines to compare. Otherwise they are the parts of a whole, stacked with the first on top. */
  readonly isCompared?: boolean;
  /** The times without data, which are hatched. */
  readonly gaps: readonly Period[];
  /** The scale's step from one unit to the next. */
  readonly base: 1000 | 1024;
  readonly format: (value: number | null) => string;
  readonly formatScale: (value: number) => string;
  /** The main lane is twice as tall. */
  readonly isMain?: boolean;
}

/** In em: the room around a lane's plot, for the labels of its axes. */
export const plotMargins = { top: 1, scale: 5, bottom: 1, times: 2 } as const;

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
export function shareOf({ from, to }: Period, at: number): number {
  return Math.min(Math.max((at - from) / (to - from), 0), 1);
}

export function percent(share: number): string {
  return `${(share * 100).toFixed(2)}%`;
}

/** The style that places an element over a period. */
export function across(axis: Period, { from, to }: Period): { readonly left: string; readonly right: string } {
  return { left: percent(shareOf(axis, from)), right: percent(1 - shareOf(axis, to)) };
}
