import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { useActivity, useIncidents } from '../../state/use-rows';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { ActivityList } from '../../widgets/activity-list';
import { IncidentHeadline } from '../../widgets/incidents/incident-list';

const maxEvents = 12;

/** The latest incident, and recent events, newest first. */
export function ActivityPanel() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows } = useActivity();
  const [incident] = useIncidents().rows.toSorted((a, b) => b.id - a.id);
  return (
    <Panel
      title={t('overview:activity.title')}
      right={<a href={paths.activity(cluster)}>{t('overview:activity.all')}</a>}
      padding="none"
      className="flex-1"
    >
      <div className="@lg:max-h-[15rem] @lg:overflow-y-auto">
        {incident && (
          <a
            href={paths.activity(cluster)}
            data-testid="latest-incident"
            className="flex min-h-8 flex-wrap items-center justify-between gap-x-3 border-b border-line bg-raised px-3 py-1 hover:underline"
          >
            <IncidentHeadline incident={incident} />
            <span className="type-label text-text-3">{t('overview:activity.latestIncident')}</span>
          </a>
        )}
        <ActivityList rows={rows} maxRows={maxEvents} hrefOf={(place) => paths.subject(cluster, place)} />
      </div>
    </Panel>
  );
}
