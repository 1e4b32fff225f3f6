import { newestFirst } from '#domain/cluster/diagnosis/finding-record.ts';
import { useTranslation } from '#ui/translate.ts';
import { IncidentHeadline } from '#widgets/incidents/incident-list.tsx';
import { incidentHref, incidentTone, isCertain } from '#widgets/incidents/incident-text.ts';
import type { MarkerSources } from './markers.tsx';

/** The latest incident of a chart's subject, which may be older than the chart goes back. The latest outage stays too. */
export function LatestIncident({ incidents, activityPath }: Pick<MarkerSources, 'incidents' | 'activityPath'>) {
  const { t } = useTranslation();
  // What the rules find now is listed above the chart.
  const past = newestFirst(incidents).filter(
    (one) => isCertain(one) && !('code' in one && one.end === null && one.unseenSince === null),
  );
  const shown = new Set([past[0], past.find((one) => !('code' in one) && incidentTone(one) === 'crit')]);
  return [...shown].map(
    (incident, index) =>
      incident && (
        <a
          key={incident.id}
          href={incidentHref(activityPath, incident)}
          data-testid={index === 0 ? 'latest-incident' : 'latest-outage'}
          className="flex min-h-8 flex-wrap items-center gap-x-3 border-t border-line px-3 py-1 hover:underline"
        >
          <span className="type-label text-text-3">
            {t(index === 0 ? 'overview:latestIncident' : 'overview:latestOutage')}
          </span>
          <IncidentHeadline incident={incident} />
        </a>
      ),
  );
}
