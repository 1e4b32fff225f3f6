import { clsx } from 'clsx';
import { Area, Drawing } from './area.tsx';
import { percent, shareOf, type Points, type Shade } from './chart.ts';
import { highest, unknownPeriods } from './geometry.ts';

interface SparklineProps {
  readonly values: Points;
  readonly shade?: Shade;
  /** Sets the size. */
  readonly className: string;
}

/** The shape of a history, from 0 to its highest value. Times without data are hatched, and a flat 0 recedes. */
export function Sparkline({ values, shade = 'quantity', className }: SparklineProps) {
  const axis = { from: 0, to: Math.max(values.length, 1), first: 0, step: 1 };
  const peak = highest(values);
  return (
    <span aria-hidden data-testid="sparkline" className={clsx('relative block', className)}>
      {unknownPeriods(axis, values).map(({ from, to }) => (
        <span
          key={from}
          className="hatched-strong absolute inset-y-0"
          style={{ left: percent(shareOf(axis, from)), right: percent(1 - shareOf(axis, to)) }}
        />
      ))}
      <span className={clsx('absolute inset-0', peak === 0 && 'opacity-30')}>
        <Drawing>
          <Area
            axis={axis}
            upper={values}
            top={peak * 1.1 || 1}
            shade={peak === 0 ? 'muted' : shade}
            fade={[0.25, 0]}
          />
        </Drawing>
      </span>
    </span>
  );
}
