import { useMemo } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { gapsOf } from '#domain/cluster/lag/gaps.ts';
import type { LagSeries } from '#domain/cluster/lag/lag-model.ts';
import { sampleSeries } from '#domain/cluster/lag/sample.ts';
import { trendSpans, type TimeRange } from '#domain/cluster/trends/trend.ts';
import { formatList, withLabel } from '#text/locale.ts';
import { Message } from '#ui/message.tsx';
import type { Lane, Layer } from '#ui/time-chart/chart.ts';
import { formatOnAxis, unknownPeriods } from '#ui/time-chart/geometry.ts';
import { TimeChart } from '#ui/time-chart/time-chart.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { units } from '#widgets/trends/lanes.tsx';
import { seriesStyle } from '#widgets/trends/series-style.ts';
import { shownPeriod } from '#widgets/trends/trend-axis.ts';
import { lineLabel, type LineNaming } from './board-text.ts';
import { windowOf } from './history-ranges.ts';

interface HistoryChartProps {
  readonly series: readonly LagSeries[];
  readonly namedBy: LineNaming;
  readonly servers: readonly { readonly name: ServerName }[];
  readonly since: number | null;
  readonly now: number;
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange | null) => void;
}

/** Of each replica, the latest. */
const maxGapsListed = 3;

/** A line for each replica. The chart is hatched where the lag of any is unknown, and says below whose it was. */
export function HistoryChart({ series, namedBy, servers, since, now, range, onRange }: HistoryChartProps) {
  const { t } = useTranslation();
  const { axis, lanes, unknown } = useMemo(
    () => chartOf(t, { series, namedBy, servers, since, now, range }),
    [t, series, namedBy, servers, since, now, range],
  );
  return (
    <>
      <TimeChart label={t('trends:axis')} axis={axis} lanes={lanes} onPeriod={onRange} />
      {unknown.length > 0 && (
        <ul data-testid="lag-gaps" className="type-small flex flex-wrap gap-x-4 px-3 pt-2 text-text-3">
          {unknown.map(({ id, label, gaps }) => {
            const times = gaps
              .slice(-maxGapsListed)
              .map(({ from, to }) => `${formatOnAxis(axis, from)}–${formatOnAxis(axis, to)}`);
            const list = formatList(gaps.length > maxGapsListed ? ['…', ...times] : times, 'comma');
            return (
              <li key={id} data-series={id} className="wrap-anywhere">
                {withLabel(label, t('lag:history.unknownDuring', { times: list }))}
              </li>
            );
          })}
        </ul>
      )}
    </>
  );
}

function chartOf(t: Translate, { series, namedBy, servers, since, now, range }: Omit<HistoryChartProps, 'onRange'>) {
  const start = since ?? now;
  // A short history fills the chart, in the finest steps.
  const covering = (['minutes', 'hour'] as const).find((one) => now - start < trendSpans[one].length);
  const isShort = typeof range === 'string' && range !== 'minutes' && covering !== undefined;
  const window = windowOf(isShort ? covering : range, now, 'drawn');
  const samples = sampleSeries(series, window).filter(({ from }) => from < now);
  const edges = [...samples.map(({ from }) => from), Math.min(samples.at(-1)?.to ?? now, now)];
  const axis = { ...shownPeriod(range, { from: Math.max(window.from, start), to: now }), edges };
  const [lines, all] = [series.map(({ server }) => server), servers.map(({ name }) => name)];
  const layers = series.map((one, index) => {
    const values = samples.map((sample) => sample.values[index] ?? null);
    return {
      id: `${one.stream} ${one.server}`,
      label: lineLabel(t, one, namedBy),
      ...(namedBy === 'none'
        ? { shade: 'quantity' }
        : { ...seriesStyle(lines, index, all), name: nameOf(one, namedBy) }),
      values,
      latest: values.at(-1) ?? null,
      gaps: gapsOf(one, window, start, now),
    } satisfies Layer & { gaps: unknown };
  });
  const known = samples.map(({ values }) => (values.includes(null) ? null : 0));
  const lane: Lane = {
    id: 'lag',
    title: t('lag:table.messages'),
    layers,
    gaps: unknownPeriods(axis, known),
    isCompared: true,
    isMain: true,
    ...units.count,
  };
  return { axis, lanes: [lane], unknown: layers.filter(({ gaps }) => gaps.length > 0) };
}

function nameOf({ name, server }: LagSeries, namedBy: LineNaming) {
  if (namedBy === 'server') return <Name text={server} among="server" />;
  return (
    <Message
      id="lag:board.replica"
      elements={{
        stream: <Name text={name} among="stream" />,
        server: <Name text={server} among="server" className="max-w-12 shrink-0" />,
      }}
    />
  );
}
