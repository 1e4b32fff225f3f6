import { useMemo } from 'react';
import { consumerPlace, streamPlace, accountInKey } from '#domain/base/ids.ts';
import type { FailureListing, FailureGrouping } from '#domain/failures/listing.ts';
import type { FailedMessageGroup } from '#domain/failures/listing.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#text/translator.ts';
import type { Column } from '#ui/data-table/column.ts';
import { type DataTableProps, DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation } from '#ui/translate.ts';
import { When } from '#widgets/activity/when.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { describeReason } from '#widgets/failure-text.ts';

export type Narrowing = FailedMessageGroup['by'];

/** The consumer, subject or reason that messages have in common. */
export function describeNarrowing(t: Translate, { consumer, subject, reason }: Narrowing): string {
  if (reason) return describeReason(t, reason);
  if (!consumer) return subject == null ? t('failures:subjectUnknown') : literal(subject);
  const { stream, name } = consumerPlace(consumer);
  return literal(`${streamPlace(stream).name} / ${name}`);
}

const rowKey = ({ by }: FailedMessageGroup) => JSON.stringify(by);
const rowData = () => ({ 'data-testid': 'failure-group' });

interface FailureGroupsProps extends Pick<DataTableProps<FailedMessageGroup>, 'className' | 'empty' | 'fill'> {
  readonly listing: FailureListing;
  readonly groupBy: FailureGrouping;
  readonly isPartial: boolean;
  readonly isStale: boolean;
  /** Must keep its identity. */
  readonly onOpen: (by: Narrowing) => void;
}

/** Counts failed messages by their consumer, subject or reason. Each group leads to its messages. */
export function FailureGroups({ listing, groupBy, onOpen, ...table }: FailureGroupsProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const columns = useMemo(() => groupColumns(t, groupBy, nameOf, onOpen), [t, groupBy, nameOf, onOpen]);
  return (
    <DataTable
      name="failure-groups"
      label={t('failures:title')}
      rows={listing.groups}
      {...{ columns, rowKey, rowData }}
      {...table}
    />
  );
}

function groupColumns(
  t: Translate,
  groupBy: FailureGrouping,
  nameOf: (account: string) => string,
  onOpen: (by: Narrowing) => void,
): readonly Column<FailedMessageGroup>[] {
  const nameOfGroup = ({ by }: FailedMessageGroup) =>
    `${by.consumer ? `${literal(nameOf(accountInKey(by.consumer)))} / ` : ''}${describeNarrowing(t, by)}`;
  const counted = (id: 'messages' | 'open'): Column<FailedMessageGroup> => ({
    id,
    header: t(`failures:group.${id}`),
    width: id === 'open' ? '8.5rem' : '6.5rem',
    align: 'end',
    cell: (group) => formatCount(group[id]),
    value: (group) => group[id],
  });
  return [
    {
      id: groupBy,
      header: t(`failures:by.${groupBy}`),
      width: 'minmax(8rem, 1fr)',
      cell: (group) =>
        Object.keys(group.by).length === 0 ? (
          nameOfGroup(group)
        ) : (
          <button
            type="button"
            className="max-w-full truncate py-1 text-accent hover:underline"
            title={nameOfGroup(group)}
            onClick={() => onOpen(group.by)}
          >
            <bdi>{nameOfGroup(group)}</bdi>
          </button>
        ),
      value: nameOfGroup,
    },
    counted('open'),
    counted('messages'),
    {
      id: 'latest',
      header: t('failures:group.latest'),
      width: '7rem',
      priority: 2,
      cell: ({ lastAt }) => <When at={lastAt} />,
      value: ({ lastAt }) => exportedTime(lastAt),
    },
  ];
}
