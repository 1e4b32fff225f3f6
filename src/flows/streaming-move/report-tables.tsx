import { useMemo } from 'react';
import type { MovedChannel, MovedDurable, MoveReport } from '#domain/streaming/move/move.ts';
import type { Column } from '#ui/data-table/column.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { figureColumn } from '#widgets/figure-column.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { channelColumns, channelKey, channelText, durableColumns, durableKey, durableText } from './columns.tsx';
import { isProven, sequencesOf } from './report-files.ts';
import { TablePanel } from './table-panel.tsx';

export function MovedChannels({ report }: { readonly report: MoveReport }) {
  const { t } = useTranslation();
  const columns = useMemo(() => movedColumns(t), [t]);
  return (
    <TablePanel
      name="move-report"
      label={t('streaming-move:channels')}
      note={t('streaming-move:report.digests')}
      rows={report.channels}
      columns={columns}
      rowKey={channelKey}
      filterText={channelText}
      rowData={({ channel }) => ({ 'data-testid': 'move-moved', 'data-channel': channel })}
    />
  );
}

function movedColumns(t: Translate): readonly Column<MovedChannel>[] {
  return [
    ...channelColumns<MovedChannel>(t),
    {
      id: 'messages',
      header: t('streaming-move:column.messages'),
      width: '7rem',
      priority: 2,
      ...figureColumn<MovedChannel>('messages', ({ messages }) => messages),
    },
    {
      id: 'sequences',
      header: t('streaming-move:column.sequences'),
      width: 'minmax(9rem, 1fr)',
      align: 'end',
      priority: 2,
      value: { first_seq: ({ firstSeq }) => firstSeq, last_seq: ({ lastSeq }) => lastSeq },
      cell: sequencesOf,
    },
    {
      id: 'digests',
      header: t('streaming-move:column.digests'),
      width: '7rem',
      value: { switched_at: ({ switchedAt }) => switchedAt, is_proven: isProven },
      cell: (row) => (
        <Status
          mark={isProven(row) ? 'ok' : 'crit'}
          word={t(isProven(row) ? 'streaming-move:report.match' : 'streaming-move:report.differ')}
        />
      ),
    },
    {
      id: 'digest',
      header: t('streaming-move:file.streamDigest'),
      width: 'minmax(10rem, 2fr)',
      priority: 3,
      value: {
        channel_sha256: ({ channelDigest }) => channelDigest,
        stream_sha256: ({ streamDigest }) => streamDigest,
      },
      cell: ({ streamDigest }) => <Name text={streamDigest} className="type-mono text-text-2" />,
    },
  ];
}

type ReportedDurable = MovedDurable & { readonly channel: string };

export function MovedDurables({ report: { channels } }: { readonly report: MoveReport }) {
  const { t } = useTranslation();
  const columns = useMemo(
    (): readonly Column<ReportedDurable>[] => [
      ...durableColumns<ReportedDurable>(t),
      {
        id: 'pendingSequences',
        header: t('streaming-move:column.pendingRanges'),
        width: 'minmax(10rem, 3fr)',
        priority: 3,
        value: ({ pendingRanges }) => pendingRanges,
        cell: ({ pendingRanges }) => <Name text={pendingRanges} />,
      },
    ],
    [t],
  );
  const rows = useMemo(
    () => channels.flatMap(({ channel, consumers }) => consumers.map((consumer) => ({ ...consumer, channel }))),
    [channels],
  );
  if (rows.length === 0) return null;
  return (
    <TablePanel
      name="move-report-durables"
      label={t('streaming-move:durables')}
      rows={rows}
      columns={columns}
      rowKey={durableKey}
      filterText={durableText}
      rowData={({ consumer }) => ({ 'data-testid': 'move-moved-durable', 'data-consumer': consumer })}
    />
  );
}
