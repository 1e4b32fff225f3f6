import { useMemo, useState } from 'react';
import type { LocalMs } from '#domain/base/time.ts';
import type { ChannelSubscription, StreamingChannel } from '#domain/streaming/system/channel.ts';
import { formatCount } from '#text/format.ts';
import type { Translate } from '#text/translator.ts';
import type { Column, Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { KeyValues, StatRow } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { formatExactDuration } from '#widgets/exact-duration.ts';
import { Figure, figureColumn } from '#widgets/figure-column.tsx';
import { Name } from '#widgets/name.tsx';
import { PollNotes } from '#widgets/poll-notes.tsx';
import { Status } from '#widgets/status.tsx';
import { limitFields, limitText } from './limit-text.ts';
import { textColumn } from './text-column.ts';

interface ChannelDialogProps {
  readonly channel: StreamingChannel;
  readonly at: LocalMs;
  readonly isStale: boolean;
  readonly onClose: () => void;
}

/** A client may have several subscriptions that look the same, so each is known by its place. */
interface SubscriptionRow extends ChannelSubscription {
  readonly key: string;
}

/** A channel's subscriptions and limits. */
export function ChannelDialog({ channel, at, isStale, onClose }: ChannelDialogProps) {
  const { t } = useTranslation();
  const [sort, setSort] = useState<Sort>({ column: 'client', direction: 'ascending' });
  const columns = useMemo(() => subscriptionColumns(t), [t]);
  const { subscriptions, limits } = channel;
  const rows = useMemo(() => subscriptions.map((one, index) => ({ ...one, key: String(index) })), [subscriptions]);
  return (
    <Dialog place="wide" title={<Name text={channel.name} />} closeLabel={t('ui:close')} onClose={onClose}>
      <div className="@container flex flex-col gap-4">
        <StatRow
          items={[
            { label: t('streaming:column.messages'), value: formatCount(channel.messages) },
            { label: t('streaming:column.bytes'), value: <Figure value={channel.bytes} unit="bytes" /> },
            { label: t('streaming:column.firstSeq'), value: formatCount(channel.firstSeq) },
            { label: t('streaming:column.lastSeq'), value: formatCount(channel.lastSeq) },
          ]}
        />
        <Panel title={t('streaming:column.subscriptions')} padding="none">
          <DataTable
            name="streaming-subscriptions"
            label={t('streaming:column.subscriptions')}
            rows={rows}
            columns={columns}
            rowKey={({ key }) => key}
            rowTone={() => (isStale ? 'silent' : 'normal')}
            sort={sort}
            onSort={setSort}
            isStale={isStale}
            empty={<EmptyState title={t('streaming:subscription.none')} />}
          />
          <PollNotes notes={[t('streaming:channels.note')]} at={at} />
        </Panel>
        <Panel title={t('streaming:limits.title')}>
          <KeyValues
            items={limitFields.map((field) => ({
              label: t(`streaming:limits.${field.key}`),
              value: limitText(t, limits, field),
            }))}
          />
        </Panel>
      </div>
    </Dialog>
  );
}

function stateOf({ isOffline, isStalled }: ChannelSubscription) {
  if (isOffline) return isStalled ? 'offlineStalled' : 'offline';
  return isStalled ? 'stalled' : 'online';
}

const marks = { online: 'ok', stalled: 'warn', offline: 'unknown', offlineStalled: 'warn' } as const;

function subscriptionColumns(t: Translate): readonly Column<SubscriptionRow>[] {
  const text = textColumn<SubscriptionRow>;
  const figure = (id: string, of: (row: SubscriptionRow) => number) => {
    const { align, first, cell, value, compare } = figureColumn(id, of);
    return { id, align, first, cell, value, compare };
  };
  return [
    {
      ...text(({ clientId }) => clientId),
      id: 'client',
      header: t('streaming:subscription.client'),
      width: 'minmax(6rem, 2fr)',
    },
    {
      id: 'state',
      header: t('streaming:column.state'),
      width: '8.5rem',
      cell: (row) => <Status mark={marks[stateOf(row)]} word={t(`streaming:subscription.state.${stateOf(row)}`)} />,
      value: { offline: ({ isOffline }) => isOffline, stalled: ({ isStalled }) => isStalled },
    },
    {
      ...text(({ durable }) => durable),
      id: 'durable',
      header: t('streaming:subscription.durable'),
      width: 'minmax(6rem, 2fr)',
      priority: 2,
    },
    {
      ...text(({ queue }) => queue),
      id: 'queue',
      header: t('streaming:subscription.queue'),
      width: 'minmax(8rem, 1fr)',
      priority: 3,
    },
    {
      ...figure('last_sent', ({ lastSent }) => lastSent),
      header: t('streaming:subscription.lastSent'),
      width: '6.5rem',
      priority: 2,
    },
    { ...figure('pending', ({ pending }) => pending), header: t('streaming:column.pending'), width: '5.5rem' },
    {
      ...figure('max_inflight', ({ maxInFlight }) => maxInFlight),
      header: t('streaming:subscription.maxInFlight'),
      width: '8rem',
      priority: 3,
    },
    {
      ...figure('ack_wait_ms', ({ ackWait }) => ackWait),
      header: t('streaming:subscription.ackWait'),
      width: '6rem',
      priority: 3,
      cell: ({ ackWait }) => formatExactDuration(ackWait),
    },
  ];
}
