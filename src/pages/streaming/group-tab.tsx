import { useMemo } from 'react';
import type { StreamingMember, StreamingSystem } from '../../domain/streaming/system/system';
import { compareNames } from '../../lib/compare-names';
import { DataTable } from '../../ui/data-table/data-table';
import { EmptyState } from '../../ui/empty-state';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { PollNotes } from '../../widgets/poll-notes';
import { LimitsPanel } from './limits-panel';
import { memberColumns } from './member-columns';
import { MonitorsPanel } from './monitors-panel';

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
