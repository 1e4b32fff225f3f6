import { memo, useCallback } from 'react';
import { CartesianGrid, Line, LineChart, Tooltip, XAxis, YAxis } from 'recharts';
import type { SampleWindow } from '#domain/cluster/lag/sample.ts';
import { formatCount, formatCountParts, joinValueAndUnit } from '#text/format.ts';
import { formatClock } from '#text/locale.ts';
import { Deferred } from '#ui/deferred.tsx';
import { tickText, timeTicks } from '#ui/time-chart/geometry.ts';
import { useTranslation } from '#ui/translate.ts';
import type { ChartRow } from './chart-rows.ts';
import { chartHeight, plot } from './chart-size.ts';
import type { SeriesStyle } from './series-style.ts';

export interface LagChartProps {
  readonly rows: readonly ChartRow[];
  readonly lines: readonly { readonly key: string; readonly label: string; readonly look: SeriesStyle }[];
  readonly window: SampleWindow;
  readonly top: number;
  readonly width: number;
}

const activeDot = { r: 3 };

/** Step lines over time, with gaps where data is missing. This is the only file that imports the chart library. */
export const LagChart = memo(function LagChart({ rows, lines, window, top, width }: LagChartProps) {
  const { t } = useTranslation();
  const { times, hasSeconds } = timeTicks(window, 8);
  const tick = { fill: 'var(--text-3)', fontSize: 11, fontFamily: 'var(--font-mono)' };
  return (
    <LineChart
      width={width}
      height={chartHeight}
      data={rows}
      margin={{ top: plot.top, right: plot.right, bottom: 0, left: 0 }}
      title={t('lag:history.drawing')}
    >
      <CartesianGrid vertical={false} stroke="var(--line)" />
      <XAxis
        dataKey="at"
        type="number"
        domain={[window.from, window.to]}
        ticks={[...times]}
        height={plot.bottom}
        tickFormatter={(at: number) => tickText(at, hasSeconds)}
        tick={tick}
        axisLine={{ stroke: 'var(--line-strong)' }}
        tickLine={false}
        allowDataOverflow
      />
      <YAxis
        domain={[0, top]}
        ticks={[0, top / 2, top]}
        width={plot.left}
        tickFormatter={(value: number) => joinValueAndUnit(formatCountParts(value))}
        tick={tick}
        interval={0}
        axisLine={false}
        tickLine={false}
      />
      <Tooltip
        isAnimationActive={false}
        filterNull={false}
        cursor={{ stroke: 'var(--text-3)' }}
        content={({ active, label }) => <ChartTooltip rows={rows} lines={lines} at={active ? Number(label) : null} />}
      />
      <Deferred>
        {lines.map(({ key, look }, index) => (
          <StepLine key={key} look={look} index={index} />
        ))}
      </Deferred>
    </LineChart>
  );
});

function StepLine({ look, index }: { readonly look: SeriesStyle; readonly index: number }) {
  // A new function would make the library register the line again.
  const valueOf = useCallback(({ values }: ChartRow) => values[index] ?? null, [index]);
  return (
    <Line
      type="stepAfter"
      dataKey={valueOf}
      stroke={look.colour}
      strokeWidth={2}
      {...(look.dash === undefined ? {} : { strokeDasharray: look.dash })}
      dot={false}
      activeDot={activeDot}
      connectNulls={false}
      isAnimationActive={false}
    />
  );
}

/** Shows the values at the pointer or at the cursor that the arrow keys move. */
function ChartTooltip({ rows, lines, at }: Pick<LagChartProps, 'rows' | 'lines'> & { readonly at: number | null }) {
  const { t } = useTranslation();
  const row = at === null ? undefined : rows.find((one) => one.at === at);
  if (!row) return null;
  return (
    <div className="type-small rounded-control border border-line-strong bg-raised px-2 py-1 shadow-overlay">
      <p className="type-mono text-text-3">{formatClock(row.at)}</p>
      {lines.map(({ key, label }, index) => (
        <p key={key} className="flex justify-between gap-4">
          <span>{label}</span>
          <span className="text-text-2">
            {row.values[index] == null ? t('lag:history.unknown') : formatCount(row.values[index])}
          </span>
        </p>
      ))}
    </div>
  );
}
