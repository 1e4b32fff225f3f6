import { useTranslation } from '#ui/translate.ts';
import { LatestIncident } from '#widgets/trends/latest-incident.tsx';
import { TrendChart, type TrendChartProps } from '#widgets/trends/trend-chart.tsx';

/** The charts of the cluster or of a tenant's account, with the latest incident, which may be older than they go back. */
export function HistoryPanel(chart: TrendChartProps) {
  const { t } = useTranslation();
  return (
    <section aria-label={t('trends:title')} className="@container bleed border-t border-line">
      <h2 className="sr-only">{t('trends:title')}</h2>
      <TrendChart {...chart} />
      <LatestIncident {...chart} />
    </section>
  );
}
