import { useId, type ReactNode } from 'react';
import { shadeClass, type Points, type Shade, type TimeAxis } from './chart.ts';
import { areaPaths, drawingSize } from './geometry.ts';

/** Fills its positioned parent, whatever its proportions. */
export function Drawing({ children }: { readonly children: ReactNode }) {
  return (
    <svg
      aria-hidden
      viewBox={`0 0 ${String(drawingSize)} ${String(drawingSize)}`}
      preserveAspectRatio="none"
      className="absolute inset-0 size-full overflow-visible forced-color-adjust-none"
    >
      {children}
    </svg>
  );
}

interface AreaProps {
  readonly axis: TimeAxis;
  readonly upper: Points;
  readonly lower?: Points;
  readonly top: number;
  readonly shade: Shade;
  /** The fill's opacity at the line and at the bottom. */
  readonly fade: readonly [number, number];
}

/** A line with a fill that fades downwards. */
export function Area({ axis, upper, lower = [], top, shade, fade }: AreaProps) {
  const fill = useId();
  const { line, area } = areaPaths(axis, upper, lower, top);
  return (
    <g className={shadeClass[shade]}>
      <linearGradient id={fill} x2="0" y2="1">
        <stop stopColor="currentColor" stopOpacity={fade[0]} />
        <stop offset="1" stopColor="currentColor" stopOpacity={fade[1]} />
      </linearGradient>
      <path d={area} fill={`url(#${fill})`} />
      <path
        d={line}
        fill="none"
        stroke="currentColor"
        strokeWidth={1.4}
        strokeLinejoin="round"
        vectorEffect="non-scaling-stroke"
      />
    </g>
  );
}
