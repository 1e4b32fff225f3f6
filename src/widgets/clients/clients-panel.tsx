import { useState } from 'react';
import type { Client } from '../../domain/cluster/model/client-list';
import { formatCount } from '../../text/format';
import { EmptyState } from '../../ui/empty-state';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { PollNotices } from '../poll-notices';
import { ClientNotes } from './client-notes';
import { ClientTable, type ClientTableProps } from './client-table';

interface ClientsPanelProps extends Pick<ClientTableProps, 'poll' | 'nameOf' | 'Actions' | 'without'> {
  /** The same connections on the Clients page. */
  readonly href: string;
}

const none: readonly Client[] = [];

/** The open connections of one server or account. Nothing for a user who may not list them. */
export function ClientsPanel({ href, ...table }: ClientsPanelProps) {
  const { t } = useTranslation();
  const [sort, setSort] = useState('');
  const { value, failure } = table.poll;
  if (failure === 'notPermitted') return null;
  return (
    <Panel
      title={t('clients:panel.title')}
      meta={value === null ? undefined : formatCount(value.total)}
      right={<a href={href}>{t('clients:panel.open')}</a>}
      padding="none"
    >
      <div className="p-3 empty:hidden">
        <PollNotices poll={table.poll} />
      </div>
      <ClientTable
        {...table}
        view="connections"
        clients={value?.clients ?? none}
        sort={sort}
        onSort={setSort}
        empty={<EmptyState title={t('clients:none.connections')} />}
      />
      {value !== null && <ClientNotes list={value} />}
    </Panel>
  );
}
