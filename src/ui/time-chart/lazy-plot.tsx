import { clsx } from 'clsx';
import { useEffect, useRef, useState, type ComponentType, type ReactNode } from 'react';
import { NotLoaded } from '#ui/lazy-component.tsx';
import { across, plotMargins } from './chart.ts';
import type { PlotProps, PlotSize } from './plot.tsx';
import { inTurn } from './turns.ts';

export interface LazyPlotProps extends Omit<PlotProps, 'size'> {
  /** Puts off the first drawing. */
  readonly isHeldBack?: boolean;
  /** Sets the size, and the font that the axes grow with. */
  readonly className: string;
  /** Laid over the area between the axes. */
  readonly children?: ReactNode;
}

/** Loads the chart library and draws with it only while in view, and one plot in each frame. */
export function LazyPlot({ lane, axis, hasTimes, isHeldBack = false, className, children }: LazyPlotProps) {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<PlotSize | null>(null);
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const sizes = new ResizeObserver(() => {
      const em = Number.parseFloat(getComputedStyle(element).fontSize);
      setSize({ width: element.clientWidth, height: element.clientHeight, em });
    });
    const views = new IntersectionObserver((entries) => setInView(entries.at(-1)?.isIntersecting === true));
    for (const observer of [sizes, views]) observer.observe(element);
    return () => {
      for (const observer of [sizes, views]) observer.disconnect();
    };
  }, []);

  // Not a lazy component: React would gather the plots that wait for the library, and draw them all in one task.
  const [drawn, draw] = useState<{ readonly Plot: ComponentType<PlotProps>; readonly props: PlotProps } | null>(null);
  const isDue = isInView && !(isHeldBack && drawn === null);
  useEffect(() => {
    if (!isDue || size === null) return;
    let isCancelled = false;
    let cancelTurn: (() => void) | undefined;
    const drawWith = (Plot: ComponentType<PlotProps>) => {
      if (!isCancelled) cancelTurn = inTurn(() => draw({ Plot, props: { lane, axis, hasTimes, size } }));
    };
    import('./plot.tsx').then(
      ({ Plot }) => drawWith(Plot),
      () => drawWith(NotLoaded),
    );
    return () => {
      isCancelled = true;
      cancelTurn?.();
    };
  }, [isDue, lane, axis, hasTimes, size]);

  const { top, scale, bottom, times } = plotMargins;
  const inset = [top, scale, hasTimes ? times : bottom, 0].map((length) => `${String(length)}em`).join(' ');
  return (
    <div ref={box} data-testid="chart-plot" className={clsx('relative min-w-0', className)}>
      <div aria-hidden className="pointer-events-none absolute" style={{ inset }}>
        {lane.gaps.map((gap) => (
          <span
            key={gap.from}
            data-testid="chart-gap"
            className="hatched-strong absolute inset-y-0"
            style={across(axis, gap)}
          />
        ))}
        {children}
      </div>
      {/* Out of view, it keeps the width at which it was last drawn. */}
      <div className="absolute inset-0 flex overflow-hidden">{drawn && <drawn.Plot {...drawn.props} />}</div>
    </div>
  );
}
