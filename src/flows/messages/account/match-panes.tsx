import { useMemo, type ReactNode } from 'react';
import { domainName, streamKey, streamName, streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import { useFailedConsumers } from '#state/messages/use-fates.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { nameList } from '#text/name-list.ts';
import { paths } from '#text/paths.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { MessageReader } from '#flows/messages/message-reader.tsx';
import { messageColumns } from '#flows/messages/message-table.tsx';
import { sequenceOf } from '#flows/messages/messages-search-params.ts';
import { ListPane } from '#flows/messages/split-view.tsx';
import type { MatchRow } from './findings.ts';
import { noneOpen, type AccountSearch } from './search-params.ts';

interface MatchPanesProps {
  readonly account: AccountId;
  readonly rows: readonly MatchRow[];
  readonly isPartial: boolean;
  readonly search: AccountSearch;
  readonly set: (change: Partial<AccountSearch>) => void;
  readonly emptyTitle: string;
  /** Shown below the list. */
  readonly children: ReactNode;
}

type JudgedRow = MatchRow & { readonly failedBy: readonly string[] };

/** Shows the matches of several streams next to the one that is open. */
export function MatchPanes({ account, rows: matches, isPartial, search, set, emptyTitle, children }: MatchPanesProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const failed = useFailedConsumers(
    matches.map(({ stream, message: { seq, subject, time } }) => ({ stream, seq, subject, time })),
  );
  const rows = useMemo(
    () => matches.map((row) => ({ ...row, failedBy: failed(row.stream, row.message.seq) })),
    [matches, failed],
  );
  const columns = useMemo(() => matchColumns(t, account), [t, account]);
  const stream = streamKey(domainName(search.domain), account, streamName(search.stream));
  const seq = search.stream === '' ? null : sequenceOf(search.message);
  const at = rows.findIndex((row) => row.stream === stream && row.message.seq === seq);
  return (
    <>
      <ListPane footer={children}>
        <div className="flex min-h-0 flex-1 bleed flex-col">
          <DataTable
            name="matches"
            fill
            label={t('messages:title')}
            {...{ rows, columns, isPartial }}
            rowKey={(row) => row.key}
            rowHref={(row) => paths.search(cluster, { ...search, ...placeOf(row) })}
            rowTone={(row) => (row.key === rows[at]?.key ? 'selected' : 'normal')}
            rowData={(row) => ({ 'data-testid': 'message-row', 'data-stream': streamPlace(row.stream).name })}
            empty={<EmptyState title={emptyTitle} />}
          />
        </div>
      </ListPane>
      {seq !== null && (
        <MessageReader
          {...{ stream, seq }}
          title={
            <a
              href={paths.messages(cluster, streamPlace(stream), { message: search.message })}
              className="hover:underline"
            >
              {t('messages:all.numbered', { seq: formatCount(seq), stream: literal(streamText(stream)) })}
            </a>
          }
          previous={rows[at - 1] ?? null}
          next={at < 0 ? null : (rows[at + 1] ?? null)}
          onSelect={(row) => set(row === null ? noneOpen : placeOf(row))}
        />
      )}
    </>
  );
}

function placeOf({ stream, message }: MatchRow) {
  const { domain, name } = streamPlace(stream);
  return { domain, stream: name, message: String(message.seq) };
}

/** Streams of different domains may have the same name. */
export function streamText(stream: StreamKey): string {
  const { domain, name } = streamPlace(stream);
  return domain === '' ? name : `${domain} / ${name}`;
}

function matchColumns(t: Translate, account: AccountId): readonly Column<JudgedRow>[] {
  const common = messageColumns(t, account);
  const like = (id: string, change: Partial<Column<JudgedRow>> = {}): readonly Column<JudgedRow>[] =>
    common.filter((column) => column.id === id).map((column) => ({ ...column, ...change }));
  return [
    {
      id: 'time',
      header: t('messages:all.stored'),
      width: 'minmax(10rem, max-content)',
      priority: 2,
      value: ({ message }) => exportedTime(message.time),
      cell: ({ message }) => (
        <time
          dateTime={new Date(message.time).toISOString()}
          title={formatExact(message.time)}
          className="tabular-nums"
        >
          {formatMoment(message.time)}
        </time>
      ),
    },
    {
      id: 'stream',
      header: t('streams:stream'),
      width: 'minmax(7rem, 2fr)',
      value: ({ stream }) => streamText(stream),
      names: { stream: ({ stream }) => streamText(stream) },
      cell: ({ stream }) => <Name text={streamText(stream)} among="stream" />,
    },
    ...like('seq', { priority: 3 }),
    ...like('subject', { width: 'minmax(8rem, 2fr)', priority: 2 }),
    {
      id: 'failed',
      header: t('messages:all.failedBy'),
      width: 'minmax(7rem, 1fr)',
      value: ({ failedBy }) => failedBy.join(' '),
      cell: ({ failedBy }) =>
        failedBy.length > 0 && <Status mark="warn" word={nameList(t, failedBy.map(literal), 2)} />,
    },
    ...like('preview', { priority: 3 }),
  ];
}
