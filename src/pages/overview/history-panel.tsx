import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
import { useTranslation } from '../../ui/translate';
import { IncidentHeadline } from '../../widgets/incidents/incident-list';
import { TrendChart, type TrendChartProps } from '../../widgets/trends/trend-chart';

/** The charts of the cluster or of a tenant's account, with the latest incident, which may be older than they go back. */
export function HistoryPanel(chart: TrendChartProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [incident] = chart.incidents.toSorted((a, b) => b.id - a.id);
  return (
    <section aria-label={t('trends:title')} className="@container rounded-panel border border-line bg-panel">
      <h2 className="sr-only">{t('trends:title')}</h2>
      <TrendChart {...chart} />
      {incident && (
        <a
          href={paths.activity(cluster)}
          data-testid="latest-incident"
          className="flex min-h-8 flex-wrap items-center gap-x-3 border-t border-line px-3 py-1 hover:underline"
        >
          <span className="type-label text-text-3">{t('overview:latestIncident')}</span>
          <IncidentHeadline incident={incident} />
        </a>
      )}
    </section>
  );
}
