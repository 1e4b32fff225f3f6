import { approximate, type Count } from '#domain/base/count.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isNearlyFull } from '#domain/cluster/model/storage.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import { formatBytes, formatBytesParts, formatCount, formatTallyParts, unknownText } from '#text/format.ts';
import { formatClock } from '#text/locale.ts';
import { Bar } from '#ui/bar.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';
import { provenanceLabel } from '#widgets/provenance.ts';
import { Status } from '#widgets/status.tsx';
import { describeUsage } from '#widgets/usage-text.ts';
import { numberColumn, type NumberColumn, type ServerColumn } from './number-column.tsx';

const at = ({ totalsAt }: ServerModel) => totalsAt;
const asOf = { jetstream_as_of: (server: ServerModel) => exportedTime(at(server)) };

/** A server without JetStream holds nothing, whether or not it says so. */
function fromTotals(read: (totals: JszTotals) => Count): NumberColumn['read'] {
  return ({ totals, jetstream }) => (totals !== null ? read(totals) : jetstream === false ? 0 : null);
}

/** The streams that each server leads and holds, and the disk space that they take. */
export function contentColumns(t: Translate): readonly ServerColumn[] {
  return [
    shareColumn(t, ({ leads }) => leads, {
      id: 'leads',
      field: 'stream_leaders',
      header: t('servers:leads'),
      width: '5rem',
      priority: 2,
    }),
    shareColumn(t, ({ replicaCount }) => replicaCount, {
      id: 'copies',
      field: 'stream_replicas',
      header: t('servers:copies'),
      width: '5.5rem',
      priority: 2,
    }),
    shareColumn(t, ({ singleReplicaCount }) => singleReplicaCount, {
      id: 'only',
      field: 'r1_streams',
      header: t('servers:onlyCopies'),
      width: '7rem',
      priority: 4,
      isOptional: true,
    }),
    storageColumn(t),
  ];
}

/** For a server that has never responded, other servers' reports give a lower bound, which exports leave out. */
function shareColumn(
  t: Translate,
  count: (server: ServerModel) => number | null,
  spec: Omit<NumberColumn, 'read' | 'at'>,
): ServerColumn {
  const isBound = ({ presence }: ServerModel) => presence.kind === 'neverHeard';
  const column = numberColumn(t, { ...spec, at, read: (server) => (isBound(server) ? null : count(server)) });
  const bound = (least: number | null) => (least === null || least === 0 ? unknownText : `≥ ${formatCount(least)}`);
  return { ...column, cell: (server) => (isBound(server) ? bound(count(server)) : column.cell(server)) };
}

function storageColumn(t: Translate): ServerColumn {
  const read = fromTotals(({ storage }) => storage);
  const spec = { id: 'storage', field: 'file_bytes', header: t('servers:storage'), width: 'minmax(10rem, 2fr)' };
  return {
    ...numberColumn(t, { ...spec, priority: 3, read, at, format: formatBytesParts }),
    align: 'start',
    value: { file_bytes: read, file_limit_bytes: ({ totals }) => totals?.maxStorage ?? null, ...asOf },
    cell: (server) => <Storage server={server} />,
  };
}

function Storage({ server }: { readonly server: ServerModel }) {
  const { t } = useTranslation();
  const { totals, totalsAt } = server;
  if (totals === null || totalsAt === null) return <Status mark="unknown" word={t('model:mark.unknown')} />;
  const used = formatBytes(totals.storage);
  if (server.presence.kind !== 'answering') return <>{t('servers:storageAt', { used, time: formatClock(totalsAt) })}</>;
  const label = describeUsage(t, totals.storage, totals.reservedStorage, totals.maxStorage);
  return (
    <span className="flex items-center gap-3" title={provenanceLabel(t, { by: server.name, at: totalsAt })}>
      <span className="w-16 shrink-0 text-text-2">{used}</span>
      <Bar
        label={label}
        used={approximate(totals.storage)}
        reserved={totals.reservedStorage === 'unlimited' ? null : approximate(totals.reservedStorage)}
        limit={totals.maxStorage === 'unlimited' ? null : approximate(totals.maxStorage)}
        tone={isNearlyFull(totals.storage, totals.maxStorage) ? 'warn' : null}
      />
    </span>
  );
}

/**
 * The columns of `nats server report jetstream`: each server's local replicas and API requests, as it reports them.
 * A sum counts an R3 stream three times, so it is given in replicas.
 */
export function reportColumns(t: Translate): readonly ServerColumn[] {
  const column = (
    id: string,
    field: string,
    header: string,
    read: (totals: JszTotals) => Count,
    rest: Partial<NumberColumn> = {},
  ) =>
    numberColumn(t, {
      id,
      field,
      header,
      width: 'minmax(5.25rem, 1fr)',
      priority: 3,
      read: fromTotals(read),
      at,
      ...rest,
    });
  const totalNote = t('servers:total.ofReplicas');
  const bytes = { format: formatBytesParts, totalNote };
  const replicas = {
    width: 'minmax(6rem, 1fr)',
    formatTotal: (count: Count | null) => ({
      ...formatTallyParts(count),
      unit: count === null ? '' : t('servers:total.replicas', { count }),
    }),
  };
  const apiErrors = fromTotals((totals) => totals.apiErrors);
  return [
    column('streams', 'stream_replicas', t('servers:report.streams'), ({ streams }) => streams, {
      ...replicas,
      priority: 2,
    }),
    column('consumers', 'consumer_replicas', t('servers:report.consumers'), ({ consumers }) => consumers, replicas),
    column('messages', 'messages', t('servers:report.messages'), ({ messages }) => messages, {
      priority: 2,
      totalNote,
    }),
    column('bytes', 'bytes', t('servers:report.bytes'), (totals) => totals.bytes, { ...bytes, priority: 2 }),
    column('memory', 'memory_store_bytes', t('servers:report.memory'), ({ memory }) => memory, bytes),
    column('file', 'file_bytes', t('servers:report.file'), ({ storage }) => storage, bytes),
    column('assets', 'ha_assets', t('servers:assets'), ({ haAssets }) => haAssets, { ...replicas, isHidden: true }),
    column('api', 'api_requests', t('servers:report.requests'), ({ apiTotal }) => apiTotal),
    {
      ...column('errors', 'api_errors', t('servers:report.errors'), (totals) => totals.apiErrors),
      value: { api_errors: apiErrors, ...asOf },
    },
  ];
}
