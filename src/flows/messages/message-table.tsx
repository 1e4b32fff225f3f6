import { BodyPreview } from './protobuf/body-preview.tsx';
import type { AccountId } from '#domain/base/ids.ts';
import { useMemo, type ReactNode } from 'react';
import type { Preview } from '#domain/messages/bodies/preview.ts';
import type { StreamFacts, MessageListItem, Order } from '#domain/messages/reading/messages.ts';
import { add, compare, subtract, type Count } from '#domain/base/count.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { PreviewText } from '#widgets/messages/preview-text.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { MatchText } from './match-text.tsx';
import type { MessageListRow } from './message-rows.ts';

interface MessageTableProps {
  readonly account: AccountId;
  readonly rows: readonly MessageListRow[];
  readonly selected: Count | null;
  readonly href: (message: string) => string;
  readonly onEnd?: (() => void) | undefined;
  readonly state: StreamFacts;
  readonly empty: ReactNode;
  /** That of the rows. */
  readonly order: Order;
  readonly onOrder: (order: Order) => void;
}

const bySequence = (a: MessageListRow, b: MessageListRow) => compare(firstOf(a), firstOf(b));
const firstOf = (row: MessageListRow) => (row.kind === 'message' ? row.message.seq : row.from);

/** Lists messages and the gaps between them. */
export function MessageTable({
  account,
  rows,
  selected,
  href,
  onEnd,
  state,
  empty,
  order,
  onOrder,
}: MessageTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(
    () =>
      messageColumns(t, account).map((column) => (column.id === 'seq' ? { ...column, compare: bySequence } : column)),
    [t, account],
  );
  return (
    <DataTable
      name="messages"
      isPartial={rows.filter(({ kind }) => kind === 'message').length < state.messages}
      fill
      label={t('messages:title')}
      rows={rows}
      columns={columns}
      sort={{ column: 'seq', direction: order === 'newest' ? 'descending' : 'ascending' }}
      onSort={({ direction }) => onOrder(direction === 'descending' ? 'newest' : 'oldest')}
      rowKey={(row) => row.key}
      rowHref={(row) => (row.kind === 'message' ? href(String(row.message.seq)) : undefined)}
      rowTone={(row) => (row.kind !== 'message' ? 'silent' : row.message.seq === selected ? 'selected' : 'normal')}
      rowData={(row) => ({ 'data-testid': `${row.kind}-row` })}
      onEnd={onEnd}
      empty={empty}
    />
  );
}

export function messageColumns(t: Translate, account: AccountId): readonly Column<MessageListRow>[] {
  return [
    {
      id: 'seq',
      header: t('messages:seq'),
      width: 'minmax(6.5rem, max-content)',
      align: 'end',
      value: {
        kind: ({ kind }) => kind,
        seq: firstOf,
        last_seq: (row) => (row.kind === 'message' ? null : row.to),
      },
      cell: (row) => <span className="type-mono">{sequenceText(row)}</span>,
    },
    {
      id: 'subject',
      header: t('messages:subject'),
      width: 'minmax(8rem, 1fr)',
      value: (row) => (row.kind === 'message' ? row.message.subject : null),
      names: { subject: (row) => (row.kind === 'message' ? row.message.subject : null) },
      cell: (row) =>
        row.kind === 'message' ? (
          <Name text={row.message.subject} among="subject" className="type-mono" />
        ) : (
          goneText(t, row)
        ),
    },
    {
      id: 'time',
      header: t('messages:age'),
      width: '5rem',
      align: 'end',
      priority: 2,
      // Compares server time with the browser's clock, so clock skew affects the age.
      value: (row) => (row.kind === 'message' ? exportedTime(row.message.time) : null),
      cell: (row) => row.kind === 'message' && <Age at={row.message.time} />,
    },
    {
      id: 'size',
      header: t('messages:size'),
      width: '6rem',
      align: 'end',
      priority: 3,
      value: { bytes: (row) => (row.kind === 'message' ? row.message.size : null) },
      cell: (row) => row.kind === 'message' && formatBytes(row.message.size),
    },
    {
      id: 'preview',
      header: t('messages:preview'),
      width: 'minmax(10rem, 4fr)',
      priority: 2,
      value: {
        preview: (row) => (row.kind === 'message' ? previewText(row.message.preview) : null),
        preview_kind: (row) => (row.kind === 'message' ? row.message.preview.kind : null),
        preview_is_cut: (row) =>
          row.kind === 'message' ? row.message.preview.kind !== 'empty' && row.message.preview.cut : null,
      },
      cell: (row) => row.kind === 'message' && <Contents account={account} message={row.message} />,
    },
  ];
}

function Contents({ account, message }: { readonly account: AccountId; readonly message: MessageListItem }) {
  const { subject, size, start, preview, match } = message;
  const plain = match === undefined ? <PreviewText preview={preview} /> : <MatchText match={match} />;
  if (start === undefined || match?.isInHeaders) return plain;
  return <BodyPreview {...{ account, subject, size, start }}>{plain}</BodyPreview>;
}

function sequenceText(row: MessageListRow): string {
  if (row.kind === 'message') return formatCount(row.message.seq);
  return row.from === row.to ? formatCount(row.from) : `${formatCount(row.from)}–${formatCount(row.to)}`;
}

function previewText(preview: Preview): string {
  return preview.kind === 'empty' ? '' : preview.kind === 'text' ? preview.text : preview.hex;
}

function goneText(t: Translate, { kind, from, to }: Exclude<MessageListRow, { kind: 'message' }>): string {
  return t(kind === 'deleted' ? 'messages:deleted' : 'messages:live.skipped', { count: add(subtract(to, from), 1) });
}
