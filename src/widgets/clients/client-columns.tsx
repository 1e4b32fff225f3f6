import type { ComponentType } from 'react';
import type { Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Client } from '#domain/cluster/model/client-list.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatAge, formatDuration, unknownText } from '#text/format.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { NameKind } from '#ui/names/name-scope.tsx';
import type { Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Figure, figureColumn } from '#widgets/figure-column.tsx';
import { Name } from '#widgets/name.tsx';
import { ClientName, distinct, FirstOf, firstValue } from './client-cells.tsx';
import { addressOf, isApplication, libraryOf, type ClientRow, type ClientView } from './client-rows.ts';

export interface ClientColumnOptions {
  readonly view: ClientView;
  readonly nameOf: (account: string) => string;
  /** The controls of an open connection, for users who may use them. */
  readonly Actions: ComponentType<{ readonly client: Client }> | undefined;
  /** A column that would be the same in every row. */
  readonly without?: 'server' | 'account' | undefined;
}

type ClientColumn = Column<ClientRow>;

export function clientColumns(t: Translate, { view, nameOf, Actions, without }: ClientColumnOptions): ClientColumn[] {
  const isClosed = view === 'closed';
  const columns: ClientColumn[] = [
    {
      id: 'name',
      header: t(view === 'applications' ? 'clients:column.application' : 'clients:column.name'),
      width: 'minmax(10rem, 4fr)',
      names: { client: ({ name }) => name },
      cell: (row) => <ClientName row={row} view={view} />,
      value: {
        name: ({ name }) => name,
        connections: ({ clients }) => clients.length,
        cid: (row) => (isApplication(row) ? null : row.clients[0].cid),
      },
      compare: (a, b) => compareNames(a.name ?? '', b.name ?? ''),
    },
    ...(isClosed ? closingColumns(t) : []),
    ...originColumns(t, nameOf),
    ...trafficColumns(t, isClosed),
    ...(isClosed ? [] : stateColumns(t)),
    {
      id: 'uptime',
      header: t('clients:column.uptime'),
      width: '5.75rem',
      priority: isClosed ? 3 : 4,
      isOptional: true,
      ...duration('uptime_ms', (row) => row.uptime, formatAge),
    },
  ];
  if (Actions !== undefined && !isClosed) {
    columns.push({
      id: 'actions',
      header: t('clients:column.actions'),
      width: '5.25rem',
      align: 'end',
      cell: (row) => !isApplication(row) && !row.clients[0].isOwn && <Actions client={row.clients[0]} />,
      value: null,
    });
  }
  return columns.filter(({ id }) => id !== without);
}

function closingColumns(t: Translate): ClientColumn[] {
  const reasonOf = ({ clients }: ClientRow) => clients[0].reason;
  const closedAt = ({ clients }: ClientRow) => clients[0].closedAt;
  return [
    {
      id: 'reason',
      header: t('clients:column.reason'),
      width: 'minmax(11rem, 6fr)',
      cell: (row) => (
        <Name
          text={reasonOf(row) ?? unknownText}
          className={reasonOf(row) === 'Client Closed' ? 'text-text-2' : 'text-warn-ink'}
        />
      ),
      value: reasonOf,
      compare: (a, b) => compareNames(reasonOf(a) ?? '', reasonOf(b) ?? ''),
    },
    {
      id: 'closed',
      header: t('clients:column.closed'),
      width: '7rem',
      align: 'end',
      priority: 2,
      first: 'descending',
      cell: ({ clients: [{ closedAt: at }] }) => (at === null ? unknownText : <Age at={at} ago />),
      value: ({ clients: [{ stopped }] }) => exportedTime(stopped),
      compare: (a, b) => (closedAt(a) ?? 0) - (closedAt(b) ?? 0),
    },
  ];
}

function originColumns(t: Translate, nameOf: (account: string) => string): ClientColumn[] {
  const text = (kind: NameKind, of: (client: Client) => string | null, shown = of) => ({
    names: { [kind]: (row: ClientRow) => firstValue(row, shown) },
    cell: (row: ClientRow) => <FirstOf among={kind} values={distinct(row, shown)} full={distinct(row, of)} />,
    value: (row: ClientRow) => distinct(row, of).join(', ') || null,
    compare: (a: ClientRow, b: ClientRow) => compareNames(shown(a.clients[0]) ?? '', shown(b.clients[0]) ?? ''),
  });
  const accountName = ({ account }: Client) => account && nameOf(account);
  return [
    {
      id: 'account',
      header: t('clients:column.account'),
      width: 'minmax(5.25rem, 1fr)',
      priority: 2,
      ...text('account', ({ account }) => account, accountName),
    },
    {
      id: 'user',
      header: t('clients:column.user'),
      width: 'minmax(4.5rem, 2fr)',
      priority: 3,
      isOptional: true,
      ...text('user', ({ user }) => user),
    },
    {
      id: 'address',
      header: t('clients:column.address'),
      width: 'minmax(6.5rem, 2fr)',
      priority: 3,
      isOptional: true,
      ...text('other', addressOf, ({ ip }) => ip),
    },
    {
      id: 'server',
      header: t('clients:column.server'),
      width: 'minmax(4.5rem, 1fr)',
      priority: 2,
      ...text('server', ({ server }) => server),
    },
    {
      id: 'library',
      header: t('clients:column.library'),
      width: 'minmax(6.5rem, 2fr)',
      priority: 4,
      isOptional: true,
      ...text('other', libraryOf),
    },
  ];
}

/** A connection below its application is already counted in it. */
function figure(field: string, of: (row: ClientRow) => Count, unit?: 'bytes') {
  const column = figureColumn(field, of, unit);
  return {
    ...column,
    total: (rows: readonly ClientRow[]) => column.total(rows.filter(({ place }) => place !== 'child')),
  };
}

function trafficColumns(t: Translate, isClosed: boolean): ClientColumn[] {
  const bytes = { width: '5.75rem', priority: isClosed ? 4 : 3, isOptional: true } as const;
  return [
    {
      id: 'inMessages',
      header: t('clients:column.inMessages'),
      width: '5.75rem',
      priority: 3,
      ...figure('in_msgs', (row) => row.inMessages),
    },
    {
      id: 'outMessages',
      header: t('clients:column.outMessages'),
      width: '5.75rem',
      priority: 3,
      ...figure('out_msgs', (row) => row.outMessages),
    },
    {
      id: 'inBytes',
      header: t('clients:column.inBytes'),
      ...bytes,
      ...figure('in_bytes', (row) => row.inBytes, 'bytes'),
    },
    {
      id: 'outBytes',
      header: t('clients:column.outBytes'),
      ...bytes,
      ...figure('out_bytes', (row) => row.outBytes, 'bytes'),
    },
    {
      id: 'subscriptions',
      header: t('clients:column.subscriptions'),
      width: '3.75rem',
      priority: 3,
      isOptional: true,
      ...figure('subscriptions', (row) => row.subscriptions),
    },
  ];
}

function stateColumns(t: Translate): ClientColumn[] {
  return [
    {
      id: 'pendingBytes',
      header: t('clients:column.pending'),
      width: '5.5rem',
      priority: 2,
      ...figure('pending_bytes', (row) => row.pendingBytes, 'bytes'),
      cell: ({ pendingBytes, slow }) => (
        <span className={slow > 0 ? 'type-strong text-warn-ink' : undefined}>
          <Figure value={pendingBytes} unit="bytes" />
        </span>
      ),
    },
    {
      id: 'idle',
      header: t('clients:column.idle'),
      width: '5.5rem',
      priority: 3,
      ...duration('idle_ms', (row) => row.idle, formatAge),
    },
    {
      id: 'rtt',
      header: t('clients:column.rtt'),
      width: '4.25rem',
      priority: 4,
      isOptional: true,
      ...duration('rtt_ms', (row) => row.rtt, formatDuration),
    },
  ];
}

function duration(field: string, of: (row: ClientRow) => DurationMs | null, format: (ms: DurationMs) => string) {
  return {
    align: 'end',
    first: 'descending',
    cell: (row) => {
      const ms = of(row);
      return <span className="text-text-2">{ms === null ? unknownText : format(ms)}</span>;
    },
    value: { [field]: of },
    compare: (a, b) => (of(a) ?? -1) - (of(b) ?? -1),
  } satisfies Partial<ClientColumn>;
}
