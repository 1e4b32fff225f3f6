import type { LagGap } from '#domain/cluster/lag/gaps.ts';
import type { SampleWindow } from '#domain/cluster/lag/sample.ts';
import { plot } from './chart-size.ts';
import type { SeriesLine } from './series-legend.tsx';

export interface GapStripsProps {
  readonly strips: readonly { readonly line: SeriesLine; readonly gaps: readonly LagGap[] }[];
  readonly window: SampleWindow;
  readonly label: string;
}

/** Shows a hatched strip for each replica that has periods of unknown lag, where its line is not drawn. */
export function GapStrips({ strips, window, label }: GapStripsProps) {
  if (strips.length === 0) return null;
  const share = (at: number) => `${String(((at - window.from) / (window.to - window.from)) * 100)}%`;
  return (
    <div
      aria-hidden="true"
      data-testid="lag-gaps"
      className="flex items-start pb-1"
      style={{ paddingRight: plot.right }}
    >
      <span className="type-mono shrink-0 pr-2 text-right text-text-3" style={{ width: plot.left }}>
        {label}
      </span>
      <div className="flex min-w-0 flex-1 flex-col gap-0.5 pt-1">
        {strips.map(({ line, gaps }) => (
          <div key={line.key} className="relative h-2" title={line.label}>
            {gaps.map(({ from, to }) => (
              <span
                key={from}
                data-series={line.key}
                data-from={from}
                data-to={to}
                className="absolute inset-y-0 hatched border border-dashed border-unknown"
                style={{
                  left: share(from),
                  width: share(window.from + to - from),
                  borderLeft: `3px solid ${line.look.colour}`,
                }}
              />
            ))}
          </div>
        ))}
      </div>
    </div>
  );
}
