import { useMemo } from 'react';
import type { StreamingMember, StreamingSystem } from '#domain/streaming/system/system.ts';
import { compareNames } from '#lib/compare-names.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PollNotes } from '#widgets/poll-notes.tsx';
import { LimitsPanel } from './limits-panel.tsx';
import { memberColumns } from './member-columns.tsx';
import { MonitorsPanel } from './monitors-panel.tsx';

const byName = (a: StreamingMember, b: StreamingMember) => compareNames(a.name, b.name);
const memberData = ({ name, role }: StreamingMember) => ({
  'data-testid': 'streaming-member',
  'data-server': name,
  'data-state': role,
});

/** The servers of a system, their limits and their monitoring ports. */
export function GroupTab({ system, isStale }: { readonly system: StreamingSystem; readonly isStale: boolean }) {
  const { t } = useTranslation();
  const columns = useMemo(() => memberColumns(t), [t]);
  return (
    <>
      <Panel title={t('streaming:group.servers')} padding="none">
        <DataTable
          isUrgent
          name="streaming-servers"
          label={t('streaming:group.servers')}
          rows={system.members}
          columns={columns}
          order={byName}
          rowKey={({ key }) => key}
          rowTone={({ role }) => (isStale || (role !== 'active' && role !== 'standby') ? 'silent' : 'normal')}
          rowData={memberData}
          isStale={isStale}
          empty={<EmptyState title={t('streaming:group.none')} />}
        />
        <PollNotes notes={[t('streaming:group.note')]} at={system.at} />
      </Panel>
      <LimitsPanel members={system.members} isStale={isStale} />
      <MonitorsPanel monitors={system.monitors} isStale={isStale} />
    </>
  );
}
