import { useMemo, useState } from 'react';
import type { FailureListing } from '#domain/failures/listing.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { trackedKey, useFailurePreviews } from '#state/cluster/use-failures.ts';
import { useFlows } from '#state/flows.tsx';
import { type DataTableProps, DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation } from '#ui/translate.ts';
import { type FailureRow, failureColumns } from './failure-columns.tsx';

const rowKey = ({ message }: FailureRow) => trackedKey(message);
const rowData = ({ message }: FailureRow) => ({
  'data-testid': 'failed-message',
  'data-sequence': String(message.sequence),
  'data-kind': message.event,
  'data-state': message.state,
});

interface FailureTableProps extends Pick<DataTableProps<FailureRow>, 'choice' | 'className' | 'empty' | 'fill'> {
  readonly listing: FailureListing;
  readonly hasConsumer: boolean;
  readonly isPartial: boolean;
  readonly isStale: boolean;
}

/** One page of failed messages, with their subjects and bodies where this page may read them. */
export function FailureTable({ listing, hasConsumer, ...table }: FailureTableProps) {
  const { t } = useTranslation();
  const { FailedMessageDialog, FailureTrouble } = useFlows();
  const mayRead = FailedMessageDialog !== undefined;
  const { previews, problem } = useFailurePreviews(mayRead ? listing.rows : []);
  const [opened, setOpened] = useState<TrackedMessage | null>(null);
  const rows = useMemo(
    () => listing.rows.map((message) => ({ message, contents: previews.get(trackedKey(message)) })),
    [listing.rows, previews],
  );
  const hasFailure = listing.rows[0]?.consumer !== null;
  const columns = useMemo(
    () => failureColumns(t, { hasConsumer, hasFailure, onRead: mayRead ? setOpened : null }),
    [t, hasConsumer, hasFailure, mayRead],
  );
  const unread = rows.filter(({ message, contents }) => contents === undefined && !message.isRemoved);
  return (
    <>
      {problem !== null && FailureTrouble && unread.length > 0 && (
        <div className="p-3">
          <FailureTrouble trouble={problem} accounts={unread.map(({ message }) => message.account)} />
        </div>
      )}
      <DataTable
        name="failed-messages"
        label={t('failures:title')}
        {...{ rows, columns, rowKey, rowData }}
        {...table}
      />
      {mayRead && opened !== null && (
        <FailedMessageDialog
          failure={listing.rows.find((row) => trackedKey(row) === trackedKey(opened)) ?? opened}
          onClose={() => setOpened(null)}
        />
      )}
    </>
  );
}
