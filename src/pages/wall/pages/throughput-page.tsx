import { useMemo } from 'react';
import type { Trend } from '#domain/cluster/trends/trend.ts';
import { joinFacts } from '#text/locale.ts';
import { highest } from '#ui/time-chart/geometry.ts';
import { LazyPlot } from '#ui/time-chart/lazy-plot.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { chartsOf } from '#widgets/trends/lanes.tsx';
import { useAxisEnd } from '#widgets/trends/trend-axis.ts';
import { formatRate, formatRateAmount } from '#pages/wall/format-rate.ts';
import { PagedList } from '#pages/wall/paged-list.tsx';
import { WallRow } from '#pages/wall/wall-row.tsx';
import { PageLayout } from './page-layout.tsx';
import { useClusterTrend } from './use-cluster-trend.ts';

export function ThroughputPage() {
  const { t } = useTranslation();
  const { trend, period } = useClusterTrend();
  const { values = [], latest = null } = trend?.lines.rate ?? {};
  const peak = Math.max(highest(values), latest ?? 0);
  const shares = trend?.shares ?? [];
  return (
    <PageLayout
      page="throughput"
      sentence={
        latest === null ? t('wall:throughput.unknown') : t('wall:throughput.stored', { rate: formatRateAmount(latest) })
      }
      detail={joinFacts([period, peak > 0 ? t('overview:tile.peak', { rate: formatRateAmount(peak) }) : ''])}
    >
      <div className="flex min-h-0 flex-1 gap-8 portrait:flex-col">
        {trend === null ? <div className="flex-1" /> : <RateChart trend={trend} />}
        <PagedList
          className="portrait:flex-1 landscape:w-[min(15em,42%)]"
          rows={shares.map((share) => (
            <WallRow
              key={share.id}
              testId="wall-account"
              tone={null}
              name={share.name === null ? t('trends:layer.others') : <Name text={share.name} among="account" />}
              value={formatRate(share.latest)}
              share={share.latest === null || !latest ? undefined : Math.min(1, share.latest / latest)}
            />
          ))}
        />
      </div>
    </PageLayout>
  );
}

function RateChart({ trend }: { readonly trend: Trend }) {
  const { t } = useTranslation();
  const to = useAxisEnd(trend.asOf);
  // The list beside it has no colours, so the chart is not split by account.
  const { axis, lanes } = useMemo(() => chartsOf(t, 'cluster', { ...trend, shares: [] }, 'hour', to), [t, trend, to]);
  const [rate] = lanes;
  return rate && <LazyPlot lane={rate} axis={axis} hasTimes className="flex-1" />;
}
