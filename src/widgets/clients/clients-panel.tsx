import { useState } from 'react';
import type { Client } from '#domain/cluster/model/client-list.ts';
import { formatCount } from '#text/format.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PollNotices } from '#widgets/poll-notices.tsx';
import { ClientNotes } from './client-notes.tsx';
import { ClientTable, type ClientTableProps } from './client-table.tsx';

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
