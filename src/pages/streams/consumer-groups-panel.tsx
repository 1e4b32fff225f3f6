import { useMemo } from 'react';
import type { ConsumerKey } from '#domain/base/ids.ts';
import type { PriorityGroup } from '#domain/config/consumer/info.ts';
import { useFlows, type Flows } from '#state/flows.tsx';
import { unknownText } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';

interface GroupsProps {
  readonly consumer: ConsumerKey;
  readonly groups: readonly PriorityGroup[];
}

/** Lists the priority groups and the client that each is pinned to. */
export function ConsumerGroupsPanel({ consumer, groups }: GroupsProps) {
  const { t } = useTranslation();
  const { UnpinAction } = useFlows();
  const columns = useMemo(
    () => [...groupColumns(t), ...unpinColumn(t, consumer, UnpinAction)],
    [t, consumer, UnpinAction],
  );
  return (
    <Panel title={t('consumer:groups')} padding="none">
      <DataTable
        name="priority-groups"
        label={t('consumer:groups')}
        rows={groups}
        columns={columns}
        rowKey={({ name }) => name}
        rowData={({ name, client }) => ({ 'data-testid': 'priority-group', 'data-group': name, 'data-client': client })}
      />
    </Panel>
  );
}

function groupColumns(t: Translate): readonly Column<PriorityGroup>[] {
  return [
    {
      id: 'group',
      header: t('consumer:group'),
      width: 'minmax(6rem, 1fr)',
      value: ({ name }) => name,
      ...nameCell('other', ({ name }) => name, 'type-strong'),
    },
    {
      id: 'client',
      header: t('consumer:client'),
      width: 'minmax(9rem, 2fr)',
      value: { pinned_client: ({ client }) => client },
      names: { client: ({ client }) => client },
      cell: ({ client }) =>
        client === null ? (
          <span className="text-text-3">{t('consumer:notPinned')}</span>
        ) : (
          <Name text={client} among="client" className="type-mono" />
        ),
    },
    {
      id: 'since',
      header: t('consumer:since'),
      width: '12rem',
      priority: 3,
      value: { pinned_since: ({ since }) => exportedTime(since) },
      cell: ({ since }) => (since === null ? unknownText : formatMoment(since)),
    },
  ];
}

function unpinColumn(
  t: Translate,
  consumer: ConsumerKey,
  Unpin: Flows['UnpinAction'],
): readonly Column<PriorityGroup>[] {
  if (Unpin === undefined) return [];
  return [
    {
      id: 'change',
      header: t('consumer:actions'),
      width: '6rem',
      align: 'end',
      value: null,
      cell: ({ name, client }) => (client === null ? null : <Unpin consumer={consumer} group={name} />),
    },
  ];
}
