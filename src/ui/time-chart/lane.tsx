import { clsx } from 'clsx';
import { memo, useMemo } from 'react';
import type { Period } from '#lib/period.ts';
import { Area, Drawing } from './area.tsx';
import { percent, shadeClass, shareOf, type Lane, type Layer, type Points, type TimeAxis } from './chart.ts';
import { highest, scaleOf, stacked, unknownPeriods } from './geometry.ts';
import type { MarkerGroup } from './marker-groups.ts';
import { MarkerLines } from './markers.tsx';

/** Names at the left, the plot, the scale at the right. In a narrow chart the names go above. */
export const rowClass =
  'grid grid-cols-[0.75rem_minmax(0,1fr)_3.5rem] @2xl:grid-cols-[12rem_minmax(0,1fr)_4rem] [&>[data-plot]]:col-start-2';

interface LaneProps {
  readonly lane: Lane;
  readonly axis: TimeAxis;
  readonly markers: readonly MarkerGroup[];
  readonly bands: readonly Period[];
  /** The index of the point under the cross-hair. */
  readonly cursor: number | null;
}

const isState = ({ shade }: Layer) => shade === 'warn' || shade === 'crit';

export function LaneRow({ lane, axis, markers, bands, cursor }: LaneProps) {
  const drawn = useMemo(() => {
    // A state only gets its colour while it lasts.
    const edges = stacked(
      lane.layers.map((layer) => layer.values.map((value) => (isState(layer) ? value || null : value))),
    );
    const peak = Math.max(0, ...edges.map(({ upper }) => highest(upper)));
    return { edges, ...scaleOf(peak, lane.base, lane.isMain ? 3 : 1) };
  }, [lane]);
  return (
    <div data-testid="chart-lane" data-lane={lane.id} className={clsx(rowClass, 'border-b border-line')}>
      <Legend lane={lane} />
      <div
        data-plot=""
        className={clsx(
          'relative',
          lane.isMain
            ? 'min-h-[clamp(5.5rem,40*var(--vh)-15.5rem,21rem)]'
            : 'min-h-[clamp(3rem,20*var(--vh)-7.75rem,10.5rem)]',
        )}
      >
        <Plot lane={lane} axis={axis} markers={markers} bands={bands} drawn={drawn} />
        {cursor !== null && <CrossHair lane={lane} axis={axis} cursor={cursor} drawn={drawn} />}
      </div>
      <div aria-hidden className="type-small relative text-text-3">
        {drawn.ticks.map((tick) => (
          <span
            key={tick}
            className="absolute right-3 translate-y-1/2 whitespace-nowrap"
            style={{ bottom: percent(tick / drawn.top) }}
          >
            {lane.formatScale(tick)}
          </span>
        ))}
      </div>
    </div>
  );
}

function Legend({ lane: { title, layers, format } }: { readonly lane: Lane }) {
  return (
    <div className="col-span-3 flex flex-wrap content-start items-baseline gap-x-3 px-3 pt-2 pb-1 @2xl:col-span-1 @2xl:block @2xl:pr-4">
      <h3 className="type-strong">{title}</h3>
      <ul className="type-small flex min-w-0 flex-wrap gap-x-3 @2xl:block">
        {layers.map(({ id, label, name, shade, latest }) => (
          <li key={id} data-testid="chart-layer" data-value={latest} className="flex min-w-0 items-center gap-1.5">
            <span
              className={clsx('size-2 shrink-0 rounded-[1px] bg-current forced-color-adjust-none', shadeClass[shade])}
            />
            <span className="flex min-w-0 py-px text-text-2" title={label}>
              {name ?? <span className="truncate">{label}</span>}
            </span>
            <span className={clsx('ml-auto whitespace-nowrap', latest === 0 && 'text-text-3')}>{format(latest)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}

interface Drawn {
  readonly edges: readonly { readonly lower: Points; readonly upper: Points }[];
  readonly top: number;
  readonly ticks: readonly number[];
}

/** Everything that stays while the cross-hair moves. */
const Plot = memo(function Plot({ lane, axis, markers, bands, drawn }: Omit<LaneProps, 'cursor'> & { drawn: Drawn }) {
  const across = ({ from, to }: Period) => ({
    left: percent(shareOf(axis, from)),
    right: percent(1 - shareOf(axis, to)),
  });
  return (
    <>
      {bands.map((band) => (
        <span key={band.from} className="absolute inset-y-0 bg-text/5" style={across(band)} />
      ))}
      {unknownPeriods(axis, lane.total).map((gap) => (
        <span
          key={gap.from}
          data-testid="chart-gap"
          className="hatched-strong absolute inset-y-0"
          style={across(gap)}
        />
      ))}
      {drawn.ticks.map((tick) => (
        <span
          key={tick}
          className="absolute inset-x-0 border-t border-dotted border-line"
          style={{ bottom: percent(tick / drawn.top) }}
        />
      ))}
      <Drawing>
        {lane.layers.map((layer, index) => {
          const { lower = [], upper = [] } = drawn.edges[index] ?? {};
          const fade = isState(layer) ? ([0.5, 0.25] as const) : ([0.38, 0.12] as const);
          return <Area key={layer.id} {...{ axis, lower, upper, fade }} top={drawn.top} shade={layer.shade} />;
        })}
      </Drawing>
      <MarkerLines axis={axis} groups={markers} />
    </>
  );
});

/** The values of a lane at one point: `ORDERS 415`, `APP 242`. */
export function readingsOf({ layers, format }: Lane, index: number): readonly string[] {
  return layers.map(({ label, values }) => `${layers.length > 1 ? `${label} ` : ''}${format(values[index] ?? null)}`);
}

function CrossHair({ lane, axis, cursor, drawn }: Pick<LaneProps, 'lane' | 'axis'> & { cursor: number; drawn: Drawn }) {
  const share = shareOf(axis, axis.first + (cursor + 0.5) * axis.step);
  return (
    <div
      aria-hidden
      className="pointer-events-none absolute inset-y-0 border-l border-text-2"
      style={{ left: percent(share) }}
    >
      {lane.layers.map(({ id, shade }, index) => {
        const value = drawn.edges[index]?.upper[cursor] ?? null;
        return (
          value !== null && (
            <span
              key={id}
              className={clsx(
                'absolute -left-1 size-[7px] translate-y-1/2 rounded-full bg-current ring ring-panel',
                shadeClass[shade],
              )}
              style={{ bottom: percent(value / drawn.top) }}
            />
          )
        );
      })}
      <span
        data-testid="chart-reading"
        className={clsx(
          'type-small absolute top-1.5 z-10 flex w-max max-w-[40cqw] flex-wrap gap-x-3 rounded-control border border-line bg-raised px-1.5 py-0.5',
          share > 0.5 ? 'right-2' : 'left-2',
        )}
      >
        {readingsOf(lane, cursor).map((reading, index) => (
          <bdi key={lane.layers[index]?.id} className="min-w-0">
            {reading}
          </bdi>
        ))}
      </span>
    </div>
  );
}
