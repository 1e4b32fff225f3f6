import { memo, useMemo } from 'react';
import { trendSpans, type TimeRange, type Trend } from '#domain/cluster/trends/trend.ts';
import { formatDuration } from '#text/format.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import { NameScope, type NameReaders } from '#ui/names/name-scope.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { TimeChart } from '#ui/time-chart/time-chart.tsx';
import { useTranslation } from '#ui/translate.ts';
import { formatWhen } from '#widgets/days.tsx';
import { forecastBasis, forecastText } from './forecast-text.ts';
import { chartsOf } from './lanes.tsx';
import { LatestIncident } from './latest-incident.tsx';
import { bandsOf, markersOf, type MarkerSources } from './markers.tsx';
import { RangeSwitch, type RangeSwitchProps } from './range-switch.tsx';
import { useAxisEnd } from './trend-axis.ts';

export interface TrendChartProps extends MarkerSources {
  /** `null`: still loading. */
  readonly trend: Trend | null;
  /** The streams are still being read, which comes before the charts. */
  readonly isReading: boolean;
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange | null) => void;
}

const shareNames: NameReaders<Trend['shares'][number]> = { consumer: ({ name }) => name };

/** The charts of one subject on one time axis. */
export function TrendChart(props: TrendChartProps) {
  const { t } = useTranslation();
  const to = useAxisEnd(props.trend?.asOf ?? 0);
  if (props.trend === null) return <Skeleton label={t('model:loading')} lines={9} className="p-3" />;
  return <Chart {...props} trend={props.trend} to={to} />;
}

const Chart = memo(function Chart(props: TrendChartProps & { readonly trend: Trend; readonly to: number }) {
  const { t } = useTranslation();
  const { trend, range, onRange, to, kind, path, activity, incidents, activityPath, hrefOf } = props;
  const end = typeof range === 'string' ? Infinity : range.to;
  const { axis, lanes } = useMemo(() => chartsOf(t, kind, trend, range, to), [t, kind, trend, range, to]);
  const markers = useMemo(
    () => markersOf(t, { kind, path, activity, incidents, activityPath, hrefOf }).filter(({ at }) => at <= end),
    [t, kind, path, activity, incidents, activityPath, hrefOf, end],
  );
  const bands = useMemo(() => bandsOf(incidents), [incidents]);
  return (
    <NameScope rows={trend.shares} names={shareNames}>
      <TimeChart
        label={t('trends:axis')}
        axis={axis}
        lanes={lanes}
        markers={markers}
        bands={bands}
        isHeldBack={props.isReading}
        onPeriod={onRange}
      />
    </NameScope>
  );
});

/** Says how far back the history goes. */
export function RecordingNote({ trend, range }: Pick<TrendChartProps, 'trend' | 'range'>) {
  const { t } = useTranslation();
  return (
    <span data-testid="recording-since" data-since={trend?.since} className="type-small text-text-3">
      {trend === null
        ? t('model:loading')
        : joinFacts([
            t('trends:since', { time: formatWhen(trend.since, trend.asOf) }),
            trend.isRecentOnly && range !== 'minutes' ? t('trends:recentOnly') : '',
            trend.step >= trendSpans.day.step ? t('trends:step', { step: formatDuration(trend.step) }) : '',
          ])}
    </span>
  );
}

/** The charts on the page of a server, an account, a stream or a consumer. */
export function TrendPanel(chart: TrendChartProps & RangeSwitchProps) {
  const { t } = useTranslation();
  const { trend, range } = chart;
  const forecast = trend?.forecast ?? null;
  return (
    <Panel
      title={t('trends:title')}
      padding="none"
      right={
        <>
          {forecast?.kind === 'full' && (
            <span className="type-small text-text-2" title={forecastBasis(t, forecast)}>
              {withLabel(t('trends:lane.storage'), forecastText(t, forecast))}
            </span>
          )}
          <RecordingNote trend={trend} range={range} />
          <RangeSwitch {...chart} />
        </>
      }
    >
      <TrendChart {...chart} />
      <LatestIncident {...chart} />
    </Panel>
  );
}
