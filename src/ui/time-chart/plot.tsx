import { memo, useEffect, useMemo, useState } from 'react';
import {
  Area,
  CartesianGrid,
  ComposedChart,
  Curve,
  Line,
  XAxis,
  YAxis,
  type LineDrawShapeProps,
  type XAxisTickContentProps,
  type YAxisTickContentProps,
} from 'recharts';
import { colourOf, plotMargins, shareOf, type Lane, type Layer, type Points, type TimeAxis } from './chart.ts';
import { highest, rowsOf, scaleOf, tickText, timeTicks, type ChartRow } from './geometry.ts';
import { inTurn } from './turns.ts';

/** In px. `em`: the size of the font. */
export interface PlotSize {
  readonly width: number;
  readonly height: number;
  readonly em: number;
}

export interface PlotProps {
  readonly lane: Lane;
  readonly axis: TimeAxis;
  /** Labels the time axis, which only the last of several lanes does. */
  readonly hasTimes: boolean;
  readonly size: PlotSize;
}

const isState = ({ shade }: Layer) => shade === 'warn' || shade === 'crit';

const sumOf = (values: Points) => values.reduce<number>((sum, value) => sum + (value ?? 0), 0);

/** One lane with its axes. This is the only file that imports the chart library. */
export const Plot = memo(function Plot({ lane, axis, hasTimes, size: { width, height, em } }: PlotProps) {
  const { isCompared = false } = lane;
  // The first drawing is too much work for one task: the frame comes first, then the axes, then the series.
  const [stage, setStage] = useState(0);
  useEffect(() => (stage < 2 ? inTurn(() => setStage(stage + 1)) : undefined), [stage]);
  // The library stacks upwards. A state only gets its colour while it lasts.
  const layers = lane.layers.toReversed();
  const rows = rowsOf(
    axis,
    layers.map((layer) => layer.values.map((value) => (isState(layer) ? value || null : value))),
  );
  const margin = { top: plotMargins.top * em, right: 0, bottom: hasTimes ? 0 : plotMargins.bottom * em, left: 0 };
  const peak = highest(rows.map(({ values }) => (isCompared ? highest(values) : sumOf(values))));
  const scale = scaleOf(peak, lane.base, Math.min(Math.max(Math.floor(height / em / 3), 2), 5));
  const { times, hasSeconds } = timeTicks(axis, Math.min(Math.max(width / em / 9, 3), 12));
  return (
    <div aria-hidden data-drawn={stage >= 2} className="pointer-events-none text-text-3">
      <ComposedChart width={width} height={height} data={rows} margin={margin} accessibilityLayer={false}>
        {stage >= 1 && (
          <>
            <CartesianGrid vertical={false} stroke="var(--line)" syncWithTicks zIndex={0} />
            <XAxis
              dataKey="at"
              type="number"
              domain={[axis.from, axis.to]}
              allowDataOverflow
              hide={!hasTimes}
              height={plotMargins.times * em}
              ticks={times.filter((at) => shareOf(axis, at) * width > 2.5 * em)}
              interval={0}
              axisLine={false}
              tickSize={em / 3}
              stroke="var(--line-strong)"
              tick={({ x, y, payload }: XAxisTickContentProps) => (
                <text x={x} y={y} dy="1em" textAnchor="middle" fill="currentColor">
                  {tickText(Number(payload.value), hasSeconds)}
                </text>
              )}
            />
            <YAxis
              orientation="right"
              domain={[0, scale.at(-1) ?? 1]}
              // Spares the library its own search for the peak. It then clips, so a line at 0 needs room.
              allowDataOverflow
              padding={{ top: em / 12, bottom: em / 12 }}
              width={plotMargins.scale * em}
              ticks={scale}
              interval={0}
              axisLine={false}
              tickLine={false}
              tick={({ x, y, payload }: YAxisTickContentProps) => (
                <text x={x} y={y} dy="0.35em" fill="currentColor">
                  {lane.formatScale(Number(payload.value))}
                </text>
              )}
            />
          </>
        )}
        {stage >= 2 &&
          layers.map((layer, place) => (
            // The library stacks in the order in which areas were added, so each keeps its place.
            <Series
              key={place}
              place={place}
              colour={colourOf(layer.shade)}
              dash={layer.dash}
              fill={isCompared ? null : isState(layer) ? 0.4 : 0.16}
              em={em}
            />
          ))}
      </ComposedChart>
    </div>
  );
});

interface SeriesProps {
  readonly place: number;
  readonly colour: string;
  readonly dash: string | undefined;
  /** The opacity of a stacked area. `null`: a line. */
  readonly fill: number | null;
  readonly em: number;
}

/** Its values reach it through the library's store, so new ones do not render it twice. */
const Series = memo(function Series({ place, colour, dash, fill, em }: SeriesProps) {
  // A new function would make the library register the series again.
  const dataKey = useMemo(() => (row: ChartRow) => row.values[place] ?? null, [place]);
  const line = {
    dataKey,
    stroke: colour,
    strokeWidth: em / 8,
    strokeLinejoin: 'round',
    ...(dash === undefined ? {} : { strokeDasharray: dash }),
    dot: false,
    activeDot: false,
    connectNulls: false,
    isAnimationActive: false,
    zIndex: 0,
  } as const;
  return fill === null ? (
    <Line {...line} shape={StillLine} />
  ) : (
    <Area {...line} stackId="whole" fill={colour} fillOpacity={fill} />
  );
});

/** The library's own shape measures its length for animations, which costs a layout for each line. */
function StillLine({ points = [], className, stroke, strokeWidth, strokeDasharray = 'none' }: LineDrawShapeProps) {
  return (
    <Curve
      {...{ points, stroke, strokeWidth, strokeDasharray }}
      className={className ?? ''}
      fill="none"
      strokeLinejoin="round"
    />
  );
}
