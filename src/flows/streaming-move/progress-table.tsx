import { useMemo } from 'react';
import { isPassing } from '#domain/streaming/move/hindrances.ts';
import type { ChannelProgress } from '#domain/streaming/move/move.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { Tone } from '#ui/tone.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { figureColumn } from '#widgets/figure-column.tsx';
import { Status } from '#widgets/status.tsx';
import { channelColumns, channelKey, channelText, leftOf, sequenceColumn } from './columns.tsx';
import { TablePanel } from './table-panel.tsx';

export function ProgressTable({ channels }: { readonly channels: readonly ChannelProgress[] }) {
  const { t } = useTranslation();
  const columns = useMemo(() => columnsOf(t), [t]);
  return (
    <TablePanel
      name="move-progress"
      label={t('streaming-move:channels')}
      rows={channels}
      columns={columns}
      rowKey={channelKey}
      filterText={channelText}
      order={failedFirst}
      rowData={(row) => ({ 'data-testid': 'move-channel', 'data-channel': row.channel, 'data-state': stateOf(row) })}
    />
  );
}

type ProgressState = ChannelProgress['step'] | 'retrying' | 'failed';

function stateOf({ step, trouble }: ChannelProgress): ProgressState {
  if (trouble === null) return step;
  return isPassing(trouble) ? 'retrying' : 'failed';
}

const failedFirst = (a: ChannelProgress, b: ChannelProgress) =>
  Number(stateOf(b) === 'failed') - Number(stateOf(a) === 'failed');

const marks: Readonly<Record<ProgressState, Tone>> = {
  queued: 'unknown',
  copying: 'busy',
  proving: 'busy',
  caughtUp: 'ok',
  movingDurables: 'busy',
  switched: 'ok',
  retrying: 'warn',
  failed: 'crit',
};

function columnsOf(t: Translate): readonly Column<ChannelProgress>[] {
  const sequence = (id: 'through' | 'provenThrough' | 'lastSeq', priority: 2 | 3): Column<ChannelProgress> => ({
    id,
    header: t(`streaming-move:column.${id}`),
    width: '9rem',
    priority,
    ...sequenceColumn<ChannelProgress>(id, (row) => row[id]),
  });
  const count = (id: 'left' | 'expired' | 'gaps', priority: 2 | 3): Column<ChannelProgress> => ({
    id,
    header: t(`streaming-move:column.${id}`),
    width: '6rem',
    priority,
    isOptional: id === 'gaps',
    ...figureColumn<ChannelProgress>(id, id === 'left' ? leftOf : (row) => row[id]),
  });
  return [
    ...channelColumns<ChannelProgress>(t),
    {
      id: 'state',
      header: t('streaming-move:column.state'),
      width: 'minmax(8rem, 2fr)',
      value: { state: stateOf, trouble: ({ trouble }) => trouble?.kind ?? null },
      compare: (a, b) => stateOf(a).localeCompare(stateOf(b)),
      cell: (row) => <Status mark={marks[stateOf(row)]} word={t(`streaming-move:progress.${stateOf(row)}`)} />,
    },
    sequence('lastSeq', 3),
    sequence('through', 2),
    sequence('provenThrough', 3),
    count('left', 2),
    count('expired', 3),
    count('gaps', 3),
  ];
}
