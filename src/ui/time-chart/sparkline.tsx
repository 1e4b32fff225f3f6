import { clsx } from 'clsx';
import { useId } from 'react';
import { across, colourOf, type Points, type Shade } from './chart.ts';
import { evenEdges, highest, unknownPeriods } from './geometry.ts';

interface SparklineProps {
  readonly values: Points;
  readonly shade?: Shade;
  /** Sets the size. */
  readonly className: string;
}

/** The shape of a history, from 0 to its highest value. Times without data are hatched, and a flat 0 recedes. */
export function Sparkline({ values, shade = 'quantity', className }: SparklineProps) {
  const fill = useId();
  const axis = { from: 0, to: Math.max(values.length, 1), edges: evenEdges(0, 1, values.length) };
  const peak = highest(values);
  const gaps = unknownPeriods(axis, values);
  const point = (x: number, index: number) =>
    `${String(x)} ${(100 - (90 * (values[index] ?? 0)) / (peak || 1)).toFixed(1)}`;
  const runs = [0, ...gaps.map(({ to }) => to)].flatMap((from, gap) => {
    const to = gaps[gap]?.from ?? axis.to;
    const middles = Array.from({ length: to - from }, (_, index) => point(from + index + 0.5, from + index));
    return from < to ? { from, line: `M${[point(from, from), ...middles, point(to, to - 1)].join('L')}` } : [];
  });
  return (
    <span aria-hidden data-testid="sparkline" className={clsx('relative block', className)}>
      {gaps.map((gap) => (
        <span key={gap.from} className="hatched-strong absolute inset-y-0" style={across(axis, gap)} />
      ))}
      <svg
        viewBox={`0 0 ${String(axis.to)} 100`}
        preserveAspectRatio="none"
        className={clsx(
          'absolute inset-0 size-full overflow-visible forced-color-adjust-none',
          peak === 0 && 'opacity-30',
        )}
        style={{ color: colourOf(peak === 0 ? 'muted' : shade) }}
      >
        <linearGradient id={fill} x2="0" y2="1">
          <stop stopColor="currentColor" stopOpacity={0.25} />
          <stop offset="1" stopColor="currentColor" stopOpacity={0} />
        </linearGradient>
        <path d={runs.map(({ from, line }) => `${line}V100H${String(from)}Z`).join('')} fill={`url(#${fill})`} />
        <path
          d={runs.map(({ line }) => line).join('')}
          fill="none"
          stroke="currentColor"
          strokeWidth={1.4}
          strokeLinejoin="round"
          vectorEffect="non-scaling-stroke"
        />
      </svg>
    </span>
  );
}
