import { useMemo } from 'react';
import type { ChannelLimits } from '#domain/streaming/system/channel.ts';
import type { StreamingMember } from '#domain/streaming/system/system.ts';
import { formatCount } from '#text/format.ts';
import type { Translate } from '#text/translator.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { limitFields, limitText } from './limit-text.ts';
import { textColumn } from './text-column.ts';

/** A server's defaults, with its limit of channels, or the limits of one of its patterns. */
interface LimitRow {
  readonly key: string;
  readonly server: string;
  readonly pattern: string | null;
  readonly maxChannels: number | null;
  readonly limits: ChannelLimits;
}

interface LimitsPanelProps {
  readonly members: readonly StreamingMember[];
  readonly isStale: boolean;
}

/** Only of active servers, because a standby reports its patterns without what they inherit. */
export function LimitsPanel({ members, isStale }: LimitsPanelProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => limitColumns(t), [t]);
  const rows = useMemo(() => members.filter(({ role }) => role === 'active').flatMap(rowsOf), [members]);
  return (
    <Panel title={t('streaming:limits.title')} padding="none">
      {rows.length === 0 ? (
        <EmptyState title={t('streaming:limits.unknown')}>{t('streaming:needsMonitor')}</EmptyState>
      ) : (
        <DataTable
          isUrgent
          name="streaming-limits"
          label={t('streaming:limits.title')}
          rows={rows}
          columns={columns}
          rowKey={({ key }) => key}
          rowTone={() => (isStale ? 'silent' : 'normal')}
          isStale={isStale}
        />
      )}
    </Panel>
  );
}

function rowsOf({ key, name: server, store }: StreamingMember): readonly LimitRow[] {
  if (store === null) return [];
  return [
    { key, server, pattern: null, maxChannels: store.maxChannels, limits: store.limits },
    ...store.channelLimits.map((own) => ({ ...own, key: `${key} ${own.pattern}`, server, maxChannels: null })),
  ];
}

function limitColumns(t: Translate): readonly Column<LimitRow>[] {
  return [
    {
      id: 'pattern',
      header: t('streaming:column.pattern'),
      width: 'minmax(7rem, 2fr)',
      names: { subject: ({ pattern }) => pattern },
      cell: ({ pattern }) =>
        pattern === null ? (
          t('streaming:limits.default')
        ) : (
          <Name text={pattern} among="subject" className="type-mono" />
        ),
      value: ({ pattern }) => pattern,
    },
    {
      ...textColumn<LimitRow>(({ server }) => server),
      id: 'server',
      header: t('streaming:column.server'),
      width: 'minmax(6rem, 1fr)',
    },
    ...limitFields.map((field, index): Column<LimitRow> => ({
      id: field.id,
      header: t(`streaming:limits.${field.key}`),
      width: '7.5rem',
      align: 'end',
      priority: index < 3 ? 2 : 3,
      cell: ({ limits }) => (
        <span className={limits[field.key] === 0 ? 'text-text-3' : undefined}>{limitText(t, limits, field)}</span>
      ),
      value: ({ limits }) => limits[field.key],
    })),
    {
      id: 'max_channels',
      header: t('streaming:limits.maxChannels'),
      width: '7.5rem',
      align: 'end',
      priority: 3,
      cell: ({ maxChannels }) =>
        maxChannels === 0 ? (
          <span className="text-text-3">{t('streaming:limits.unlimited')}</span>
        ) : (
          maxChannels !== null && formatCount(maxChannels)
        ),
      value: ({ maxChannels }) => maxChannels,
    },
  ];
}
