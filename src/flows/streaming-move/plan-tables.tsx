import { useMemo } from 'react';
import type { ChannelPlan, ConsumerPlan, MovePlan } from '#domain/streaming/move/move.ts';
import { formatCount, formatDuration } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import type { Column } from '#ui/data-table/column.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { figureColumn } from '#widgets/figure-column.tsx';
import { Status } from '#widgets/status.tsx';
import { channelColumns, channelKey, channelText, durableColumns, durableKey, durableText } from './columns.tsx';
import { describeLimits } from './move-text.ts';
import { TablePanel } from './table-panel.tsx';

interface PlannedChannelsProps {
  readonly plan: MovePlan;
  /** Ahead of the plan, which takes a moment to follow. */
  readonly skipped: readonly string[];
  readonly onSkip: (skipped: readonly string[]) => void;
}

/** Each channel with its stream. The ticked ones are moved. */
export function PlannedChannels({ plan: { channels }, skipped, onSkip }: PlannedChannelsProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => plannedColumns(t), [t]);
  const keys = useMemo(() => {
    const left = new Set(skipped);
    return new Set(channels.map(channelKey).filter((channel) => !left.has(channel)));
  }, [channels, skipped]);
  return (
    <TablePanel
      name="move-plan"
      label={t('streaming-move:channels')}
      note={t('streaming-move:plan.tick')}
      rows={channels}
      columns={columns}
      rowKey={channelKey}
      filterText={channelText}
      rowData={(row) => ({ 'data-testid': 'move-planned', 'data-channel': row.channel, 'data-state': stateOf(row) })}
      choice={{ keys, onChange: (ticked) => onSkip(channels.map(channelKey).filter((one) => !ticked.has(one))) }}
    />
  );
}

const marks = { skipped: 'unknown', blocked: 'warn', new: 'ok', begun: 'busy', switched: 'ok' } as const;

function stateOf({ isSkipped, obstacle, progress }: ChannelPlan): keyof typeof marks {
  if (isSkipped) return 'skipped';
  return obstacle === null ? progress.kind : 'blocked';
}

function plannedColumns(t: Translate): readonly Column<ChannelPlan>[] {
  return [
    ...channelColumns<ChannelPlan>(t),
    {
      id: 'state',
      header: t('streaming-move:column.state'),
      width: 'minmax(8rem, 2fr)',
      value: { state: stateOf, obstacle: ({ obstacle }) => obstacle?.kind ?? null },
      compare: (a, b) => stateOf(a).localeCompare(stateOf(b)),
      cell: (row) => {
        const through = row.progress.kind === 'new' ? 0 : row.progress.through;
        return <Status mark={marks[stateOf(row)]} word={t(`streaming-move:plan.state.${stateOf(row)}`, { through })} />;
      },
    },
    {
      id: 'messages',
      header: t('streaming-move:column.messages'),
      width: '7rem',
      priority: 2,
      ...figureColumn<ChannelPlan>('messages', ({ messages }) => messages),
    },
    {
      id: 'bytes',
      header: t('streaming-move:column.size'),
      width: '6rem',
      priority: 2,
      ...figureColumn<ChannelPlan>('bytes', ({ bytes }) => bytes, 'bytes'),
    },
    {
      id: 'durables',
      header: t('streaming-move:durables'),
      width: '6.5rem',
      priority: 2,
      ...figureColumn<ChannelPlan>('durables', ({ consumers }) => consumers.length),
    },
    {
      id: 'limits',
      header: t('streaming-move:column.streamLimits'),
      width: 'minmax(12rem, 3fr)',
      priority: 3,
      value: {
        max_msgs: ({ limits }) => limits.maxMessages,
        max_bytes: ({ maxBytes }) => maxBytes,
        max_age_ms: ({ limits }) => limits.maxAge,
      },
      cell: ({ limits, maxBytes }) => (
        <span title={describeLimits(t, limits, maxBytes)}>{describeLimits(t, limits, maxBytes)}</span>
      ),
    },
  ];
}

type PlannedDurable = ConsumerPlan & { readonly channel: string };

/** Each durable of the channels that are moved, with the consumer that it becomes. */
export function PlannedDurables({ plan: { channels } }: { readonly plan: MovePlan }) {
  const { t } = useTranslation();
  const columns = useMemo(() => plannedDurableColumns(t), [t]);
  const rows = useMemo(
    () =>
      channels.flatMap(({ channel, isSkipped, consumers }) =>
        isSkipped ? [] : consumers.map((consumer) => ({ ...consumer, channel })),
      ),
    [channels],
  );
  if (rows.length === 0) return null;
  return (
    <TablePanel
      name="move-plan-durables"
      label={t('streaming-move:durables')}
      note={t('streaming-move:plan.durables')}
      rows={rows}
      columns={columns}
      rowKey={durableKey}
      filterText={durableText}
      rowData={({ consumer }) => ({ 'data-testid': 'move-planned-durable', 'data-consumer': consumer })}
    />
  );
}

function plannedDurableColumns(t: Translate): readonly Column<PlannedDurable>[] {
  return [
    ...durableColumns<PlannedDurable>(t),
    {
      id: 'limits',
      header: t('streaming-move:column.ackLimits'),
      width: '15rem',
      align: 'end',
      priority: 3,
      isOptional: true,
      value: { max_ack_pending: ({ maxAckPending }) => maxAckPending, ack_wait_ms: ({ ackWait }) => ackWait },
      cell: ({ maxAckPending, ackWait }) => joinFacts([formatCount(maxAckPending), formatDuration(ackWait)]),
    },
  ];
}
