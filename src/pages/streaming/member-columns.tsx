import type { StreamingMember } from '#domain/streaming/system/system.ts';
import { unknownText } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { Tone } from '#ui/tone.ts';
import { Age } from '#widgets/age.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Figure } from '#widgets/figure-column.tsx';
import { Status } from '#widgets/status.tsx';
import { textColumn } from './text-column.ts';

const tones: Readonly<Record<StreamingMember['role'], Tone>> = {
  active: 'ok',
  standby: 'ok',
  frozen: 'crit',
  gone: 'warn',
  unknown: 'unknown',
};

const nothing = <span className="text-text-3">{unknownText}</span>;

export function memberColumns(t: Translate): readonly Column<StreamingMember>[] {
  const text = textColumn<StreamingMember>;
  return [
    {
      ...text(({ name }) => name, 'type-strong'),
      id: 'server',
      header: t('streaming:column.server'),
      width: 'minmax(7rem, 2fr)',
    },
    {
      id: 'role',
      header: t('streaming:column.role'),
      width: 'minmax(8.5rem, 1fr)',
      cell: ({ role }) => <Status mark={tones[role]} word={t(`streaming:role.${role}`)} />,
      value: ({ role }) => role,
    },
    {
      id: 'active_since',
      header: t('streaming:column.activeSince'),
      width: '10rem',
      priority: 2,
      cell: ({ activeSince, role }) => (activeSince === null || role === 'gone' ? nothing : formatMoment(activeSince)),
      value: ({ activeSince, role }) => (role === 'gone' ? null : exportedTime(activeSince)),
    },
    {
      id: 'seen',
      header: t('streaming:column.seen'),
      width: '6.5rem',
      priority: 2,
      cell: ({ lastSeenAt }) => (lastSeenAt === null ? nothing : <Age at={lastSeenAt} ago />),
      value: ({ lastSeenAt }) => exportedTime(lastSeenAt),
    },
    {
      ...text(({ group }) => group),
      id: 'group',
      header: t('streaming:column.group'),
      width: 'minmax(5rem, 1fr)',
      priority: 3,
    },
    {
      ...text(({ version }) => version),
      id: 'version',
      header: t('streaming:column.version'),
      width: '5.5rem',
      priority: 3,
    },
    {
      ...text(({ store }) => store?.type ?? null),
      id: 'store',
      header: t('streaming:column.store'),
      width: '6.5rem',
      priority: 3,
    },
    {
      id: 'clients',
      header: t('streaming:column.clients'),
      width: '5.5rem',
      priority: 3,
      align: 'end',
      cell: ({ clients }) => <Figure value={clients} />,
      value: ({ clients }) => clients,
    },
    {
      ...text(({ monitor }) => monitor, 'type-mono'),
      id: 'monitor',
      header: t('streaming:column.monitor'),
      width: 'minmax(12rem, 2fr)',
      priority: 4,
    },
  ];
}
