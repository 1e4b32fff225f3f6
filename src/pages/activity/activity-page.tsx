import { Download } from 'lucide-react';
import { useMemo } from 'react';
import { auditLines, type AuditEntry } from '#domain/actions/audit/entry.ts';
import { overlaps } from '#lib/period.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useIsRecognised } from '#state/cluster/use-rows.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatMoment } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { filterRows } from '#ui/data-table/column.ts';
import { Page } from '#ui/page.tsx';
import { saveFile } from '#ui/save-file.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ChangesPanel } from './changes-panel.tsx';
import { entryName, entryTarget } from './entry-text.ts';
import { EventFilters } from './event-filters.tsx';
import { eventSearch, isFiltered } from './event-search.ts';
import { EventsPanel } from './events-panel.tsx';
import { IncidentsPanel } from './incidents-panel.tsx';
import { selectOperations } from './operation-search.ts';
import { useShownPeriod } from './use-shown-period.ts';

/** Shows the cluster's incidents, who did what, and the changes made with Conclave. */
export function ActivityPage() {
  const { t } = useTranslation();
  const hasIncidents = useMay('watch:incidentRecords');
  const [search] = usePageSearch(eventSearch);
  const showsAll = !isFiltered(search);
  return (
    <Page
      title={t('audit:title')}
      lead={t(hasIncidents ? 'audit:lead' : 'audit:leadWithoutIncidents')}
      actions={<EventFilters />}
    >
      {hasIncidents && (search.kind === '' || search.kind === 'outages') && <IncidentsPanel />}
      <EventsPanel />
      {showsAll ? <AuditLog /> : <MatchingOperations />}
    </Page>
  );
}

function useEntriesInRange() {
  const { rows, loaded } = useRows('audit');
  const { range, period } = useShownPeriod();
  const cutAt = useStatus()?.auditCutAt;
  const isCut = cutAt !== undefined && (period === undefined || period.from <= cutAt);
  return {
    rows: useMemo(() => rows.filter(({ at }) => overlaps({ from: at, to: at }, period)), [rows, period]),
    loaded,
    range,
    cutAt: isCut ? cutAt : null,
  };
}

/** No event tells of a deleted key or a rollup, so a filter finds them in the audit log. */
function MatchingOperations() {
  const { t } = useTranslation();
  const [search] = usePageSearch(eventSearch);
  const nameOf = useAccountNames();
  const { rows, cutAt } = useEntriesInRange();
  const entries = useMemo(() => {
    const textOf = (entry: AuditEntry) =>
      [entryName(t, entry), entryTarget(entry, nameOf), entry.actor.person, entry.actor.user].join('\n');
    return filterRows(selectOperations(rows, search), textOf, search.filter);
  }, [rows, search, t, nameOf]);
  if (entries.length === 0 && cutAt === null) return null;
  return <ChangesPanel title={t('audit:changes')} entries={entries} isRead cutAt={cutAt} />;
}

function AuditLog() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows, loaded, range, cutAt } = useEntriesInRange();
  const certain = useMemo(() => rows.filter(({ clusterUncertain }) => clusterUncertain !== true), [rows]);
  const uncertain = useMemo(() => rows.filter(({ clusterUncertain }) => clusterUncertain === true), [rows]);
  // The audit log is read once the cluster is recognised, or later if the browser's database does not respond.
  const status = useStatus();
  const isRead = (useIsRecognised() || status?.historyOf !== undefined) && status?.auditLog?.isUnread !== true;
  const name = cutAt === null && isRead ? `changes-${cluster}.jsonl` : `changes-${cluster}-partial.jsonl`;
  const save = () => saveFile(new Blob([auditLines(rows, cluster)], { type: 'application/jsonl' }), name);
  if (!loaded) return <Skeleton label={t('model:loading')} />;
  if (range !== null && rows.length === 0 && cutAt === null) return null;
  return (
    <>
      {(certain.length > 0 || uncertain.length === 0) && (
        <ChangesPanel title={t('audit:changes')} entries={certain} isRead={isRead} cutAt={cutAt} />
      )}
      {uncertain.length > 0 && (
        <ChangesPanel
          title={t('audit:uncertain')}
          note={t('audit:uncertainWhy', { cluster })}
          entries={uncertain}
          cutAt={cutAt}
          isRead={isRead}
        />
      )}
      {rows.length > 0 && (
        <Button className="self-start" onClick={save}>
          <Download size={14} aria-hidden />
          {cutAt === null ? t('audit:export') : t('audit:exportSince', { time: formatMoment(cutAt) })}
        </Button>
      )}
    </>
  );
}
