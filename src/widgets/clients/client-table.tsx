import { useMemo, type ReactNode } from 'react';
import type { Client, ClientList } from '#domain/cluster/model/client-list.ts';
import type { Polled } from '#domain/cluster/model/server-poll.ts';
import { sortOf, sortRows, sortText, type Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';
import { clientColumns, type ClientColumnOptions } from './client-columns.tsx';
import { clientRows, isApplication, type ClientRow } from './client-rows.ts';

export interface ClientTableProps extends ClientColumnOptions {
  readonly poll: Polled<ClientList>;
  /** Those of the poll's connections that are shown. */
  readonly clients: readonly Client[];
  /** As in a URL: `-inMessages`. */
  readonly sort: string;
  readonly onSort: (sort: string) => void;
  /** The key of the application whose connections are listed, and the URL that lists those of another. */
  readonly expansion?: { readonly key: string; readonly hrefOf: (key: string) => string };
  readonly fill?: boolean;
  readonly empty: ReactNode;
}

/** Lists connections, or applications with their connections, or says why it cannot. */
export function ClientTable(props: ClientTableProps) {
  const { poll, clients, view, nameOf, without, sort, onSort, expansion, fill = false, empty } = props;
  const { t } = useTranslation();
  const isStale = poll.failure !== null;
  const Actions = isStale ? undefined : props.Actions;
  const columns = useMemo(
    () => clientColumns(t, { view, nameOf, Actions, without }),
    [t, view, nameOf, Actions, without],
  );
  const presorted = useMemo(() => columns.map(keepingOrder), [columns]);
  const expanded = expansion?.key ?? '';
  const rows = useMemo(
    () => clientRows(clients, view, expanded, (some) => sortRows(some, columns, sortOf(sort))),
    [clients, view, expanded, columns, sort],
  );
  if (poll.value === null) {
    if (poll.failure === null) return <TableSkeleton label={t('model:loading')} lines={fill ? 12 : 3} />;
    return (
      <EmptyState title={t(`clients:failure.${poll.failure}.title`)}>
        {t(`clients:failure.${poll.failure}.body`)}
      </EmptyState>
    );
  }
  return (
    <DataTable
      name={view === 'closed' ? 'closed-connections' : 'clients'}
      label={t(`clients:view.${view}`)}
      fill={fill}
      columns={presorted}
      rows={rows}
      rowKey={({ key }) => key}
      rowHref={(row) => (isApplication(row) ? expansion?.hrefOf(row.key === expanded ? '' : row.key) : undefined)}
      rowTone={() => (isStale ? 'silent' : 'normal')}
      rowData={rowData}
      sort={sortOf(sort)}
      onSort={(next) => onSort(sortText(next))}
      isStale={poll.failure !== null}
      isPartial={poll.value.isCut || poll.value.unresponsive.length > 0}
      empty={empty}
    />
  );
}

/** The rows are sorted here, because the table's own sort would separate connections from their application. */
function keepingOrder(column: Column<ClientRow>): Column<ClientRow> {
  return column.compare === undefined ? column : { ...column, compare: () => 0 };
}

function rowData(row: ClientRow) {
  const [{ cid, server }] = row.clients;
  const state = { 'data-state': row.slow > 0 ? 'slow' : null };
  return isApplication(row)
    ? { ...state, 'data-testid': 'application-row' }
    : { ...state, 'data-testid': 'client-row', 'data-cid': cid, 'data-server': server };
}
