import { clsx } from 'clsx';
import { memo } from 'react';
import type { Period } from '#lib/period.ts';
import { across, colourOf, percent, shareOf, type Lane, type Layer, type TimeAxis } from './chart.ts';
import { spanOf } from './geometry.ts';
import { LazyPlot, type LazyPlotProps } from './lazy-plot.tsx';
import type { MarkerGroup } from './marker-groups.ts';

/** Names at the left, the plot, the scale at the right. In a narrow chart the names go above. */
export const rowClass = 'grid grid-cols-[0.75rem_minmax(0,1fr)_60px] @2xl:grid-cols-[14rem_minmax(0,1fr)_60px]';

interface LaneRowProps extends Omit<LazyPlotProps, 'className' | 'children'> {
  readonly markers: readonly MarkerGroup[];
  readonly bands: readonly Period[];
  /** The index of the point under the cross-hair. */
  readonly cursor: number | null;
}

export function LaneRow({ markers, bands, cursor, ...plot }: LaneRowProps) {
  const { lane, axis, hasTimes } = plot;
  return (
    <div data-testid="chart-lane" data-lane={lane.id} className={rowClass}>
      <Legend lane={lane} />
      <LazyPlot
        {...plot}
        className={clsx(
          'type-small col-span-2 col-start-2 box-content',
          hasTimes && 'pb-3',
          lane.isMain
            ? 'min-h-[clamp(8rem,30*var(--vh)-5.5rem,21rem)]'
            : 'min-h-[clamp(5rem,20*var(--vh)-6.75rem,10.5rem)]',
        )}
      >
        {bands.map((band) => (
          <span key={band.from} className="absolute inset-y-0 bg-text/5" style={across(axis, band)} />
        ))}
        {markers.map(({ lead: { id, at, tone } }) => (
          <span
            key={id}
            className="absolute -top-3 bottom-0 border-l border-dotted"
            style={{ left: percent(shareOf(axis, at)), color: colourOf(tone ?? 'muted') }}
          />
        ))}
        {cursor !== null && <CrossHair lane={lane} axis={axis} cursor={cursor} />}
      </LazyPlot>
    </div>
  );
}

const Legend = memo(function Legend({ lane: { title, layers, format, isCompared } }: { readonly lane: Lane }) {
  return (
    <div className="col-span-3 flex flex-wrap content-start items-center gap-x-3 px-3 py-0.5 @2xl:col-span-1 @2xl:block @2xl:pr-5">
      <h3 className="type-strong">{title}</h3>
      <ul className={clsx('type-small flex min-w-0 flex-wrap gap-x-3 @2xl:block', isCompared && 'basis-full')}>
        {layers.map((layer) => (
          <li
            key={layer.id}
            data-testid="chart-layer"
            data-value={layer.latest}
            className="flex min-w-0 items-center gap-1.5"
          >
            <Swatch layer={layer} />
            <span className="flex min-w-0 py-px whitespace-pre text-text-2" title={layer.label}>
              {layer.name ?? <span className="truncate">{layer.label}</span>}
            </span>
            <span className={clsx('ml-auto whitespace-nowrap', layer.latest === 0 && 'text-text-3')}>
              {format(layer.latest)}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
});

/** A piece of a layer's line. */
function Swatch({ layer: { shade, dash } }: { readonly layer: Layer }) {
  return (
    <svg aria-hidden width={14} height={3} className="shrink-0">
      <line x2={14} y1={1.5} y2={1.5} stroke={colourOf(shade)} strokeWidth={3} strokeDasharray={dash} />
    </svg>
  );
}

/** The values of a lane at one point: `ORDERS 415`, `APP 242`. */
export function readingsOf({ layers, format }: Lane, index: number): readonly string[] {
  return layers.map(({ label, values }) => `${layers.length > 1 ? `${label} ` : ''}${format(values[index] ?? null)}`);
}

function CrossHair({ lane, axis, cursor }: { readonly lane: Lane; readonly axis: TimeAxis; readonly cursor: number }) {
  const { from, to } = spanOf(axis, cursor);
  const share = shareOf(axis, (from + to) / 2);
  const readings = readingsOf(lane, cursor);
  return (
    <div className="absolute -inset-y-3 z-10 border-l border-text-2" style={{ left: percent(share) }}>
      <span
        data-testid="chart-reading"
        className={clsx(
          'absolute top-1 flex w-max max-w-[40cqw] flex-wrap gap-x-3 rounded-control border border-line bg-raised px-1.5 py-0.5',
          share > 0.5 ? 'right-2' : 'left-2',
        )}
      >
        {lane.layers.map((layer, index) => (
          <span key={layer.id} className="flex min-w-0 items-center gap-1.5">
            {readings.length > 1 && <Swatch layer={layer} />}
            <bdi className="min-w-0">{readings[index]}</bdi>
          </span>
        ))}
      </span>
    </div>
  );
}
