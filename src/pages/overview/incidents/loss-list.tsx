import { useMemo, useState } from 'react';
import { lossFindingId, lossId, type Loss } from '#domain/cluster/losses/loss.ts';
import { useOnlyAccount } from '#state/account/use-only-account.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';
import { nameCell } from '#widgets/name-cell.tsx';

/** Opens the streams of a finding about a loss, each with what it held. */
export function LossList({ finding }: { readonly finding: string }) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  if (!useMay('watch:losses')) return null;
  return (
    <div>
      <Button onClick={() => setOpen(true)}>{t('incidents:losses.open')}</Button>
      {isOpen && (
        <Dialog
          title={t('incidents:losses.title')}
          closeLabel={t('ui:close')}
          place="wide"
          onClose={() => setOpen(false)}
        >
          <LossTable finding={finding} />
        </Dialog>
      )}
    </div>
  );
}

const largestFirst = (a: Loss, b: Loss) => b.messages - a.messages;

function LossTable({ finding }: { readonly finding: string }) {
  const { t } = useTranslation();
  const { rows: all, loaded } = useRows('losses');
  const rows = useMemo(() => all.filter((loss) => lossFindingId(loss) === finding), [all, finding]);
  const onlyAccount = useOnlyAccount();
  const columns = useMemo(() => lossColumns(t, onlyAccount), [t, onlyAccount]);
  if (!loaded) return <TableSkeleton label={t('ui:loading')} lines={3} />;
  return (
    <DataTable
      name="losses"
      label={t('incidents:losses.title')}
      rows={rows}
      columns={columns}
      rowKey={lossId}
      order={largestFirst}
      empty={<EmptyState title={t('incidents:losses.none')} />}
    />
  );
}

function lossColumns(t: Translate, onlyAccount: string | null): readonly Column<Loss>[] {
  const figure = { width: '7.5rem', align: 'end', priority: 2 } as const;
  return [
    {
      id: 'name',
      header: t('incidents:losses.stream'),
      width: 'minmax(9rem, 1fr)',
      priority: 1,
      value: {
        domain: ({ held }) => held.domain,
        account: ({ held }) => held.accountName,
        stream: ({ held }) => held.name,
      },
      ...nameCell(
        'other',
        ({ held }) => (held.accountName === onlyAccount ? held.name : `${held.accountName} / ${held.name}`),
        'type-strong',
      ),
    },
    {
      ...figure,
      id: 'lost',
      header: t('incidents:losses.lost'),
      value: ({ messages }) => messages,
      cell: ({ messages }) => formatCount(messages),
    },
    {
      ...figure,
      id: 'messages',
      header: t('incidents:losses.held'),
      value: ({ held }) => held.state.messages,
      cell: ({ held }) => formatCount(held.state.messages),
    },
    {
      ...figure,
      id: 'bytes',
      header: t('incidents:losses.size'),
      width: '6rem',
      value: ({ held }) => held.state.bytes,
      cell: ({ held }) => formatBytes(held.state.bytes),
    },
    {
      ...figure,
      id: 'lastSequence',
      header: t('incidents:losses.lastSequence'),
      width: '9rem',
      isHidden: true,
      value: ({ held }) => held.state.lastSeq,
      cell: ({ held }) => formatCount(held.state.lastSeq),
    },
    {
      ...figure,
      id: 'lastSeen',
      header: t('incidents:losses.seen'),
      width: '10rem',
      value: ({ held }) => exportedTime(held.lastSeen),
      cell: ({ held }) => formatMoment(held.lastSeen),
    },
  ];
}
