import { useMemo, useState } from 'react';
import type { AdvisoryCoverage } from '../../domain/actions/audit/advisory-coverage';
import { maxFailedMessages, type FailedMessage } from '../../domain/actions/audit/failed-message';
import { consumerPlace, streamPlace, type ConsumerKey } from '../../domain/base/ids';
import { useAccessHref } from '../../state/account/use-access-href';
import { useAccountNames } from '../../state/account/use-account-names';
import { useAdvisoryCoverage } from '../../state/cluster/use-activity';
import { useRows } from '../../state/engine/use-topic';
import { useFlows } from '../../state/flows';
import { formatCount } from '../../text/format';
import { literal } from '../../text/literal';
import { formatMoment, formatNumber, joinFacts } from '../../text/locale';
import { Button } from '../../ui/button';
import type { Column } from '../../ui/data-table/column';
import { DataTable } from '../../ui/data-table/data-table';
import { Panel } from '../../ui/panel';
import { useTranslation, type Translate } from '../../ui/translate';
import { CoverageNotice } from '../../widgets/activity/coverage-notice';
import { When } from '../../widgets/activity/when';
import { exportedTime } from '../../widgets/exported';

const rowKey = ({ sequence }: FailedMessage) => sequence;
const rowData = ({ sequence, event }: FailedMessage) => ({
  'data-testid': 'failed-message',
  'data-sequence': sequence,
  'data-kind': event,
});

/** Lists the messages of a consumer that reached `max_deliver` or were terminated, newest first. */
export function FailedMessagesPanel({ consumer }: { readonly consumer: ConsumerKey }) {
  const { t } = useTranslation();
  const accessHref = useAccessHref();
  const { FailedMessageDialog } = useFlows();
  const { stream } = consumerPlace(consumer);
  const { account } = streamPlace(stream);
  const nameOf = useAccountNames();
  const coverage = useAdvisoryCoverage().find((row) => row.account === account);
  const { rows: ofStream } = useRows('failedMessages', { stream });
  const rows = useMemo(
    () => ofStream.filter((row) => row.consumer === consumer).sort((a, b) => b.at - a.at),
    [ofStream, consumer],
  );
  const [open, setOpen] = useState<FailedMessage | null>(null);
  const canRead = FailedMessageDialog !== undefined;
  const columns = useMemo(
    () => [...failureColumns(t), ...(canRead ? [readColumn(t, setOpen)] : [])],
    [t, canRead, setOpen],
  );
  // Without rows, there is only something to say if failures would go unnoticed.
  if (rows.length === 0 && (coverage === undefined || coverage.state === 'received')) return null;
  return (
    <Panel
      title={t('activity:failed.title')}
      meta={rows.length > 0 ? formatNumber(rows.length) : undefined}
      padding="none"
    >
      {rows.length > 0 && (
        <DataTable
          name="failed-messages"
          label={t('activity:failed.title')}
          rows={rows}
          columns={columns}
          rowKey={rowKey}
          rowData={rowData}
          isPartial={coverage?.state !== 'received' || rows.length === maxFailedMessages.perConsumer}
          className="max-h-80!"
        />
      )}
      <div className="px-3 py-2 text-text-2" data-testid="failed-coverage" data-state={coverage?.state ?? 'unknown'}>
        {coverage?.state === 'missing' ? (
          <CoverageNotice list="failedMessages" accounts={[{ name: nameOf(account), href: accessHref(account) }]} />
        ) : (
          coverageText(t, coverage)
        )}
      </div>
      {canRead && open?.consumer === consumer && <FailedMessageDialog failure={open} onClose={() => setOpen(null)} />}
    </Panel>
  );
}

function coverageText(t: Translate, coverage: AdvisoryCoverage | undefined): string {
  if (coverage?.state !== 'received')
    return t(coverage?.state === 'paused' ? 'activity:failed.paused' : 'activity:failed.unknown');
  const time = formatMoment(coverage.since);
  return t('activity:failed.since', { time, max: maxFailedMessages.perConsumer });
}

function failureColumns(t: Translate): readonly Column<FailedMessage>[] {
  const reasonOf = ({ event, why }: FailedMessage) =>
    joinFacts([t(`activity:kind.${event}`), ...(why === null ? [] : [literal(why)])]);
  return [
    {
      id: 'sequence',
      header: t('activity:failed.sequence'),
      width: 'minmax(6rem, 8rem)',
      cell: ({ sequence }) => <span className="type-mono">{formatCount(BigInt(sequence))}</span>,
      value: ({ sequence }) => BigInt(sequence),
    },
    {
      id: 'time',
      header: t('activity:failed.time'),
      width: 'minmax(6.5rem, 1fr)',
      cell: ({ at }) => <When at={at} />,
      value: ({ at }) => exportedTime(at),
    },
    {
      id: 'deliveries',
      header: t('activity:failed.deliveries'),
      width: '7rem',
      align: 'end',
      priority: 2,
      cell: ({ deliveries }) => formatCount(deliveries),
      value: ({ deliveries }) => deliveries,
    },
    {
      id: 'reason',
      header: t('activity:failed.reason'),
      width: 'minmax(10rem, 6fr)',
      priority: 2,
      cell: (row) => <bdi title={reasonOf(row)}>{reasonOf(row)}</bdi>,
      value: { event: ({ event }) => event, reason: ({ why }) => why },
    },
  ];
}

function readColumn(t: Translate, onRead: (row: FailedMessage) => void): Column<FailedMessage> {
  return {
    id: 'read',
    header: t('messages:message'),
    width: '6rem',
    align: 'end',
    value: null,
    cell: (row) => (
      <Button
        size="small"
        aria-label={t('activity:failed.readOne', { sequence: formatCount(BigInt(row.sequence)) })}
        onClick={() => onRead(row)}
      >
        {t('activity:failed.read')}
      </Button>
    ),
  };
}
