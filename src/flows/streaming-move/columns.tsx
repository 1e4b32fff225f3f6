import { hidesChannel } from '#domain/streaming/move/hindrances.ts';
import type { ChannelProgress, MovedDurable } from '#domain/streaming/move/move.ts';
import { compareNames } from '#lib/compare-names.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { Translate } from '#ui/translate.ts';
import { figureColumn } from '#widgets/figure-column.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { describeOwner } from './move-text.ts';

const nameKinds = { channel: 'subject', stream: 'stream', durable: 'other', consumer: 'consumer' } as const;

export function nameColumn<Row>(t: Translate, id: keyof typeof nameKinds, of: (row: Row) => string): Column<Row> {
  return {
    id,
    header: t(`streaming-move:column.${id}`),
    width: 'minmax(7rem, 2fr)',
    value: of,
    ...nameCell(nameKinds[id], of),
    compare: (a, b) => compareNames(of(a), of(b)),
  };
}

interface ChannelAndStream {
  readonly channel: string;
  readonly stream: string;
}

export const channelKey = ({ channel }: ChannelAndStream): string => channel;
export const channelText = ({ channel, stream }: ChannelAndStream): string => `${channel} ${stream}`;

export function channelColumns<Row extends ChannelAndStream>(t: Translate): readonly Column<Row>[] {
  return [
    nameColumn(t, 'channel', ({ channel }) => channel),
    { ...nameColumn<Row>(t, 'stream', ({ stream }) => stream), priority: 3 },
  ];
}

/** What a durable has both in the plan and in the report. */
type DurableRow = Omit<MovedDurable, 'pendingRanges'> & { readonly channel: string };

export const durableKey = ({ channel, consumer }: DurableRow): string => `${channel} ${consumer}`;
export const durableText = (row: DurableRow): string =>
  [row.channel, row.durable, row.consumer, row.clientId, row.queue].join(' ');

export function durableColumns<Row extends DurableRow>(t: Translate): readonly Column<Row>[] {
  return [
    nameColumn(t, 'channel', ({ channel }) => channel),
    { ...nameColumn<Row>(t, 'durable', ({ durable }) => durable), priority: 3 },
    {
      id: 'owner',
      header: t('streaming-move:column.owner'),
      width: 'minmax(8rem, 2fr)',
      priority: 3,
      value: { client_id: ({ clientId }) => clientId, queue: ({ queue }) => queue },
      ...nameCell('client', (row) => describeOwner(t, row, (name) => name)),
    },
    nameColumn(t, 'consumer', ({ consumer }) => consumer),
    {
      id: 'lastSent',
      header: t('streaming-move:column.lastSent'),
      width: '6.5rem',
      priority: 2,
      ...sequenceColumn<Row>('last_sent', ({ lastSent }) => lastSent),
    },
    {
      id: 'pending',
      header: t('streaming-move:column.pending'),
      width: '9rem',
      priority: 2,
      ...figureColumn<Row>('pending', ({ pending }) => pending),
    },
  ];
}

/** A figure that has no total. */
export function sequenceColumn<Row>(field: string, of: (row: Row) => number) {
  const { align, first, cell, value, compare } = figureColumn(field, of);
  return { align, first, cell, value, compare };
}

/** `null`: unknown. */
export function leftOf({ left, trouble }: ChannelProgress): number | null {
  return trouble !== null && hidesChannel(trouble) ? null : left;
}

export function sumOf<Row>(rows: readonly Row[], of: (row: Row) => number): number {
  return rows.reduce((sum, row) => sum + of(row), 0);
}
