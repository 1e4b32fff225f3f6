import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import { formatCount } from '#text/format.ts';
import type { Translate } from '#text/translator.ts';
import type { Column } from '#ui/data-table/column.ts';
import { figureColumn } from '#widgets/figure-column.tsx';
import { Status } from '#widgets/status.tsx';
import { textColumn } from './text-column.ts';

export function stalledOf({ subscriptions }: StreamingChannel): number {
  return subscriptions.filter(({ isStalled }) => isStalled).length;
}

function clientsOf({ subscriptions }: StreamingChannel): number {
  return new Set(subscriptions.filter(({ isOffline }) => !isOffline).map(({ clientId }) => clientId)).size;
}

function pendingOf({ subscriptions }: StreamingChannel): number {
  return subscriptions.reduce((sum, { pending }) => sum + pending, 0);
}

/** A figure whose sum would mean nothing. */
function unsummed(field: string, of: (row: StreamingChannel) => number) {
  const { align, first, cell, value, compare } = figureColumn(field, of);
  return { align, first, cell, value, compare };
}

/** `serverOf` names the server of a channel, where several have channels. */
export function channelColumns(
  t: Translate,
  serverOf: ((row: StreamingChannel) => string) | null,
): readonly Column<StreamingChannel>[] {
  const figure = figureColumn<StreamingChannel>;
  const stalled = figure('stalled', stalledOf);
  const server: readonly Column<StreamingChannel>[] =
    serverOf === null
      ? []
      : [
          {
            ...textColumn(serverOf),
            id: 'server',
            header: t('streaming:column.server'),
            width: 'minmax(6rem, 1fr)',
            priority: 2,
          },
        ];
  return [
    {
      ...textColumn<StreamingChannel>(({ name }) => name, 'type-strong'),
      id: 'channel',
      header: t('streaming:column.channel'),
      width: 'minmax(8rem, 3fr)',
    },
    ...server,
    {
      ...figure('messages', ({ messages }) => messages),
      id: 'messages',
      header: t('streaming:column.messages'),
      width: '6.5rem',
    },
    {
      ...figure('bytes', ({ bytes }) => bytes, 'bytes'),
      id: 'bytes',
      header: t('streaming:column.bytes'),
      width: '6rem',
      priority: 2,
    },
    {
      ...unsummed('first_seq', ({ firstSeq }) => firstSeq),
      id: 'first',
      header: t('streaming:column.firstSeq'),
      width: '6.5rem',
      priority: 3,
    },
    {
      ...unsummed('last_seq', ({ lastSeq }) => lastSeq),
      id: 'last',
      header: t('streaming:column.lastSeq'),
      width: '6.5rem',
      priority: 3,
    },
    {
      ...unsummed('clients', clientsOf),
      id: 'clients',
      header: t('streaming:column.clients'),
      width: '5.5rem',
      priority: 3,
    },
    {
      ...figure('subscriptions', ({ subscriptions }) => subscriptions.length),
      id: 'subscriptions',
      header: t('streaming:column.subscriptions'),
      width: '8rem',
      priority: 3,
    },
    {
      ...figure('pending', pendingOf),
      id: 'pending',
      header: t('streaming:column.pending'),
      width: '6rem',
      priority: 2,
    },
    {
      ...stalled,
      id: 'stalled',
      header: t('streaming:column.stalled'),
      width: '5.5rem',
      cell: (row) =>
        stalledOf(row) === 0 ? stalled.cell(row) : <Status mark="warn" word={formatCount(stalledOf(row))} />,
    },
  ];
}
