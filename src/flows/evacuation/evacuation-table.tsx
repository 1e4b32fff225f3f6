import { useMemo } from 'react';
import type { EvacuationRow } from '#domain/actions/evacuation/evacuation.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { describeEvacuationPhase } from './evacuation-text.ts';

export interface EvacuationTableProps {
  readonly server: ServerName;
  readonly rows: readonly EvacuationRow[];
}

/** Shows for each stream whether it fits elsewhere, its likely destination and its progress. */
export function EvacuationTable({ server, rows }: EvacuationTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => columnsOf(t), [t]);
  const sorted = useMemo(() => rows.toSorted(byPhase), [rows]);
  return (
    <DataTable
      name="evacuation"
      label={t('evacuate:table', { server: literal(server) })}
      rows={sorted}
      columns={columns}
      rowKey={({ stream }) => stream.key}
      rowData={({ stream, phase }) => ({
        'data-testid': 'evacuation-row',
        'data-stream': stream.name,
        'data-account': stream.account,
        'data-state': phase.kind,
      })}
      empty={<EmptyState title={t('evacuate:none')} />}
    />
  );
}

/** Active rows come first, finished rows last. */
const order: Readonly<Record<EvacuationRow['phase']['kind'], number>> = {
  failed: 0,
  moves: 1,
  fills: 1,
  stays: 2,
  waits: 3,
  gone: 4,
};
const byPhase = (a: EvacuationRow, b: EvacuationRow) =>
  order[a.phase.kind] - order[b.phase.kind] ||
  compareNames(a.stream.accountName, b.stream.accountName) ||
  compareNames(a.stream.name, b.stream.name);

const phaseNames: Readonly<Record<EvacuationRow['phase']['kind'], string>> = {
  failed: 'failed',
  moves: 'moving',
  fills: 'catching_up',
  stays: 'blocked',
  waits: 'queued',
  gone: 'moved',
};

function columnsOf(t: Translate): readonly Column<EvacuationRow>[] {
  return [
    {
      id: 'stream',
      header: t('evacuate:column.stream'),
      width: 'minmax(9rem, 3fr)',
      value: { stream: ({ stream }) => stream.name, account: ({ stream }) => stream.accountName },
      names: { stream: ({ stream }) => stream.name },
      cell: ({ stream }) => (
        <span className="flex">
          <AccountPrefix name={stream.accountName} isShort />
          <Name text={stream.name} among="stream" />
        </span>
      ),
    },
    {
      id: 'phase',
      header: t('evacuate:column.phase'),
      width: 'minmax(9rem, 5fr)',
      priority: 2,
      value: ({ phase }) => phaseNames[phase.kind],
      cell: ({ phase }) => {
        const { tone, text } = describeEvacuationPhase(t, phase);
        return (
          <span title={text}>
            <Status mark={tone} word={text} />
          </span>
        );
      },
    },
    {
      id: 'copies',
      header: t('evacuate:column.replicas'),
      width: '9rem',
      value: { replicas: ({ stream }) => stream.configuredReplicas, is_leader: ({ leads }) => leads },
      cell: (row) => <ReplicasCell row={row} />,
    },
    {
      id: 'size',
      header: t('evacuate:column.size'),
      width: '6rem',
      align: 'end',
      priority: 3,
      value: { bytes: ({ stream }) => stream.state?.bytes ?? null, as_of: ({ stream }) => exportedTime(stream.asOf) },
      cell: ({ stream }) => formatBytes(stream.state?.bytes ?? null),
    },
    {
      id: 'candidate',
      header: t('evacuate:column.candidate'),
      width: 'minmax(7rem, 2fr)',
      priority: 3,
      value: { candidates: ({ candidates }) => candidates.join(' ') },
      cell: ({ candidates }) => <Candidates servers={candidates} />,
    },
  ];
}

function ReplicasCell({ row: { stream, leads } }: { readonly row: EvacuationRow }) {
  const { t } = useTranslation();
  const replicaCount = stream.configuredReplicas ?? stream.replicas.length;
  const notes = [
    ...(replicaCount === 1 ? [t('evacuate:only')] : []),
    ...(leads && replicaCount > 1 ? [t('evacuate:leader')] : []),
  ];
  return <>{joinFacts([`R${String(replicaCount)}`, ...notes])}</>;
}

function Candidates({ servers: [first, ...rest] }: { readonly servers: readonly ServerName[] }) {
  if (first === undefined) return '–';
  const server = <Name text={first} among="server" />;
  if (rest.length === 0) return server;
  return (
    <span className="flex whitespace-pre">
      <Message id="evacuate:more" values={{ count: rest.length }} elements={{ server }} />
    </span>
  );
}
