import { useEffect, useMemo, useRef } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { WatchedMessage } from '#domain/live-subjects/watch.ts';
import type { WatchList } from '#domain/live-subjects/watch-list.ts';
import { startOf } from '#domain/messages/bodies/body-start.ts';
import { previewOf } from '#domain/messages/bodies/preview.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { offerFocus } from '#ui/offer-focus.ts';
import { useTranslation } from '#ui/translate.ts';
import type { MessageListRow } from '#flows/messages/message-rows.ts';
import { messageColumns } from '#flows/messages/message-table.tsx';
import { WatchedReader } from './watched-reader.tsx';

/** The message that is open, by its number. */
export interface WatchSelection {
  readonly selected: number | null;
  readonly href: (message: string) => string;
  readonly onSelect: (number: number | null) => void;
}

interface WatchPanesProps extends WatchSelection {
  readonly account: AccountId;
  readonly list: WatchList;
  readonly shown: readonly WatchedMessage[];
  readonly isRunning: boolean;
  /** Called when the user turns to the rows, which must then stand still. */
  readonly onHold: () => void;
}

/** Shows the list next to the open message; on a phone, only one of them. */
export function WatchPanes({ account, list, shown, isRunning, onHold, selected, href, onSelect }: WatchPanesProps) {
  const { t } = useTranslation();
  const columns = useMemo(
    () =>
      messageColumns(t, account).map((column) =>
        column.id === 'seq' ? { ...column, header: t('live-subjects:watch.number') } : column,
      ),
    [t, account],
  );
  const rows = useMemo(() => shown.map(rowOf), [shown]);
  const open = list.messages.find(({ number }) => number === selected);
  const table = useRef<HTMLDivElement>(null);
  const reader = useRef<HTMLDivElement>(null);
  const isOpen = open !== undefined;
  // Where the message takes the place of the list, it also takes the focus.
  useEffect(() => {
    if (isOpen && table.current?.offsetParent === null) offerFocus(reader.current);
  }, [isOpen]);
  const emptiness = list.messages.length > 0 ? 'noMatch' : isRunning ? 'waiting' : 'none';
  return (
    <div className="flex min-h-0 flex-1 gap-4">
      <div
        ref={table}
        onFocusCapture={() => rows.length > 0 && onHold()}
        onScrollCapture={({ target }) => target instanceof HTMLElement && target.scrollTop > 0 && onHold()}
        className={`min-h-60 min-w-0 flex-[5] flex-col rounded-panel border border-line bg-panel ${isOpen ? 'hidden @5xl:flex' : 'flex'}`}
      >
        <DataTable
          name="watch"
          isPartial={list.messages.length < list.received}
          fill
          label={t('messages:title')}
          rows={rows}
          columns={columns}
          rowKey={({ key }) => key}
          rowHref={({ key }) => href(key)}
          rowTone={({ key }) => (key === String(selected) ? 'selected' : 'normal')}
          rowData={() => ({ 'data-testid': 'message-row' })}
          empty={<EmptyState title={t(`live-subjects:watch.empty.${emptiness}`)} />}
        />
      </div>
      {isOpen && <WatchedReader ref={reader} account={account} message={open} rows={rows} onSelect={onSelect} />}
    </div>
  );
}

/** A row keeps its identity, so that only new ones are rendered. */
const rowsOfMessages = new WeakMap<WatchedMessage, MessageListRow>();

function rowOf(watched: WatchedMessage): MessageListRow {
  const known = rowsOfMessages.get(watched);
  if (known !== undefined) return known;
  const { number, subject, at, size, body, headers } = watched;
  const contents = { size, preview: previewOf(body), ...startOf(body, headers ?? []) };
  const message = { seq: number, subject, time: serverMs(at), ...contents };
  const row = { kind: 'message', key: String(number), message } as const;
  rowsOfMessages.set(watched, row);
  return row;
}
