import { useState } from 'react';
import { useIncidentRecords } from '../../state/cluster/use-periods';
import { useClusterKey } from '../../state/use-page-search';
import { formatNumber } from '../../text/locale';
import { paths } from '../../text/paths';
import { Button } from '../../ui/button';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { IncidentList } from '../../widgets/incidents/incident-list';

/** More would push the rest of the page out of sight. */
const maxAtFirst = 3;

/** The latest incidents, newest first. Absent if there were none. */
export function IncidentsPanel() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows } = useIncidentRecords();
  const [showsAll, setShowsAll] = useState(false);
  if (rows.length === 0) return null;
  const newest = rows.toSorted((a, b) => b.id - a.id);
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
        hrefOf={(place) => paths.subject(cluster, place)}
      />
    </Panel>
  );
}
