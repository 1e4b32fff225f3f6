import { Download } from 'lucide-react';
import { useMemo } from 'react';
import { auditLines } from '../../domain/actions/audit/entry';
import { paths } from '../../state/paths';
import { useStatus } from '../../state/use-engine-state';
import { useClusterKey } from '../../state/use-page-search';
import { useActivity, useAudit, useIsRecognised } from '../../state/use-rows';
import { Button } from '../../ui/button';
import { Page } from '../../ui/page';
import { Panel } from '../../ui/panel';
import { saveFile } from '../../ui/save-file';
import { useTranslation } from '../../ui/translate';
import { ActivityList } from '../../widgets/activity-list';
import { ChangesPanel } from './changes-panel';
import { IncidentsPanel } from './incidents-panel';

/** Shows the cluster's incidents, the changes made with Conclave, and all events. */
export function ActivityPage() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows } = useAudit();
  const certain = useMemo(() => rows.filter(({ clusterUncertain }) => clusterUncertain !== true), [rows]);
  const uncertain = useMemo(() => rows.filter(({ clusterUncertain }) => clusterUncertain === true), [rows]);
  const events = useActivity();
  // The audit log is read once the cluster is recognised, or later if the browser's database does not respond.
  const isUnread = useStatus()?.auditLog?.isUnread === true;
  const isRead = useIsRecognised() && !isUnread;
  const save = () =>
    saveFile(new Blob([auditLines(rows, cluster)], { type: 'application/jsonl' }), `changes-${cluster}.jsonl`);
  return (
    <Page
      title={t('audit:title')}
      lead={t('audit:lead')}
      actions={
        rows.length > 0 && (
          <Button onClick={save}>
            <Download size={14} aria-hidden />
            {t('audit:export')}
          </Button>
        )
      }
    >
      <IncidentsPanel />
      {(certain.length > 0 || uncertain.length === 0) && (
        <ChangesPanel title={t('audit:changes')} entries={certain} isRead={isRead} />
      )}
      {uncertain.length > 0 && (
        <ChangesPanel
          title={t('audit:uncertain')}
          note={t('audit:uncertainWhy', { cluster })}
          entries={uncertain}
          isRead={isRead}
        />
      )}
      <Panel title={t('audit:events')} padding="none">
        <ActivityList
          rows={events.rows}
          maxRows={events.rows.length}
          hrefOf={(place) => paths.subject(cluster, place)}
        />
      </Panel>
    </Page>
  );
}
