import { useState } from 'react';
import { newestFirst, type PastIncident } from '#domain/cluster/diagnosis/finding-record.ts';
import { extentInTime } from '#domain/cluster/incidents/incident.ts';
import { overlaps } from '#lib/period.ts';
import { matcherOf } from '#lib/typed-text.ts';
import { useIncidentHistory } from '#state/cluster/use-periods.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatNumber } from '#text/locale.ts';
import { paths, withRange } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { IncidentList } from '#widgets/incidents/incident-list.tsx';
import { incidentTitle } from '#widgets/incidents/incident-text.ts';
import { eventSearch, queryOf } from './event-search.ts';
import { useShownPeriod } from './use-shown-period.ts';

/** More would push the rest of the page out of sight. */
const maxAtFirst = 3;

/** The incidents that the filters select, newest first. Absent if there were none. */
export function IncidentsPanel() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [search] = usePageSearch(eventSearch);
  const { range, period } = useShownPeriod();
  const text = search.filter.trim();
  const all = useIncidentHistory({ history: queryOf(search, range) }).rows;
  const marked = useRows('incidentRecords', text === '' ? null : { history: { text } }).rows;
  const matches = matcherOf(text);
  const isMarked = (one: PastIncident) =>
    !('code' in one) && marked.some(({ id, isMatch }) => isMatch && id === one.id);
  const rows = all.filter(
    (one) =>
      overlaps(extentInTime(one), period) &&
      (isMarked(one) || matches([incidentTitle(t, one), ...namesIn(one)].join(' '))),
  );
  const [showsAll, setShowsAll] = useState(false);
  if (rows.length === 0) return null;
  const newest = newestFirst(rows);
  return (
    <Panel
      title={t('audit:incident.list')}
      meta={formatNumber(rows.length)}
      right={
        rows.length > maxAtFirst ? (
          <Button onClick={() => setShowsAll(!showsAll)}>
            {t(showsAll ? 'audit:incident.showLatest' : 'audit:incident.showAll')}
          </Button>
        ) : undefined
      }
      padding="none"
    >
      <IncidentList
        incidents={showsAll ? newest : newest.slice(0, maxAtFirst)}
        hrefOf={(place) => withRange(paths.subject(cluster, place), range)}
      />
    </Panel>
  );
}

function namesIn(incident: PastIncident): readonly string[] {
  if ('code' in incident) return incident.subjects.map(({ name }) => name);
  const { servers, unavailable, degraded } = incident;
  return [...servers.map(({ name }) => name), ...[...unavailable.named, ...degraded.named].map(({ key }) => key)];
}
