import { compare, type Count } from '#domain/base/count.ts';
import type { HealthMark, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatCount, formatTallyParts, unknownText, type FormattedValue } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';
import type { Column, RowTone } from '#ui/data-table/column.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from './age.tsx';
import { leaderOf } from './data-attributes.ts';
import { exportedTime } from './exported.ts';
import { byMessageTime, isLastKnown, messageTime, MessageTime, type StreamEnd } from './message-time.tsx';
import { Name } from './name.tsx';
import { nameCell } from './name-cell.tsx';
import { provenanceLabel } from './provenance.ts';
import { Quantity } from './quantity.tsx';
import { ReplicaSummary, replicasWidth } from './replica-summary.tsx';
import { Status } from './status.tsx';

/* The parts that all lists of streams share, whether they show them as streams or as buckets. */

export type StreamColumn = Column<StreamModel>;

export function streamTone(stream: StreamModel): RowTone {
  if (stream.mark === 'crit') return 'crit';
  return isLastKnown(stream) ? 'silent' : 'normal';
}

/** The first column. Includes the domain, if any, because a leaf node may have a stream with the same name. */
export function nameColumn(id: string, header: string, read: (stream: StreamModel) => string): StreamColumn {
  return {
    id,
    header,
    width: 'minmax(8.5rem, 2fr)',
    compare: (a, b) => compareNames(a.name, b.name),
    value: { [id]: read, domain: ({ domain }) => domain },
    names: { stream: read, other: ({ domain }) => domain },
    cell: (stream) =>
      stream.domain === '' ? (
        <Name text={read(stream)} among="stream" className="type-strong" />
      ) : (
        <span className="flex items-baseline gap-2">
          <Name text={read(stream)} among="stream" className="type-strong" />
          <Name text={stream.domain} among="other" className="type-mono max-w-1/2 shrink-0 text-text-3" />
        </span>
      ),
  };
}

export function countColumn(
  id: string,
  header: string,
  read: (stream: StreamModel) => Count | null,
  format: (value: Count | null) => FormattedValue = formatTallyParts,
): StreamColumn {
  return {
    id,
    header,
    width: '6rem',
    align: 'end',
    priority: 3,
    first: 'descending',
    compare: (a, b) => compare(read(a) ?? -1, read(b) ?? -1),
    value: read,
    cell: (stream) => <ReportedValue stream={stream} reading={format(read(stream))} />,
  };
}

/** A column of text that is hidden until chosen. `read` returns `null` while the text is unknown. */
export function textColumn(id: string, header: string, read: (stream: StreamModel) => string | null): StreamColumn {
  return {
    id,
    header,
    width: 'minmax(8rem, 2fr)',
    isHidden: true,
    compare: (a, b) => compareNames(read(a) ?? '', read(b) ?? ''),
    value: read,
    ...nameCell('other', read, 'text-text-2'),
  };
}

/** The first click puts the streams that have been silent longest on top. */
export function messageTimeColumn(id: string, header: string, end: StreamEnd): StreamColumn {
  return {
    id,
    header,
    width: '8rem',
    align: 'end',
    priority: 3,
    compare: byMessageTime(end),
    value: (stream) => {
      const time = messageTime(stream, end);
      return time === 'none' ? '' : exportedTime(time);
    },
    cell: (stream) => <MessageTime stream={stream} end={end} />,
  };
}

export function consumersOf({ consumers }: StreamModel): FormattedValue {
  const exact = formatCount(consumers?.count ?? null);
  if (consumers === null || consumers.complete) return { value: exact, unit: '', exact };
  const atLeast = `≥ ${exact}`;
  return { value: atLeast, unit: '', exact: atLeast };
}

const severity: Readonly<Record<HealthMark, number>> = { ok: 0, busy: 1, unknown: 2, warn: 3, crit: 4 };

/** The columns that read the same in every list. */
export function commonColumns(t: Translate) {
  return {
    account: {
      id: 'account',
      header: t('streams:account'),
      width: 'minmax(5.5rem, 1fr)',
      priority: 2,
      compare: compareStreams,
      value: ({ accountName }) => accountName,
      ...nameCell('account', ({ accountName }: StreamModel) => accountName, 'text-text-2'),
    },
    state: {
      id: 'state',
      header: t('streams:state'),
      width: 'minmax(9.25rem, 1fr)',
      first: 'descending',
      compare: (a, b) => severity[a.mark] - severity[b.mark],
      value: { state: conditionOf, asOf: ({ asOf }) => exportedTime(asOf) },
      cell: (stream) => <Health stream={stream} />,
    },
    replicaCount: {
      ...countColumn('replicas', t('streams:replicasShort'), (stream) => stream.configuredReplicas),
      width: '2.75rem',
    },
    replicas: {
      id: 'copies',
      header: t('streams:replicas'),
      width: 'minmax(11rem, 4.4fr)',
      priority: 2,
      compare: (a, b) => compareNames(leaderOf(a), leaderOf(b)),
      value: {
        leader: (stream) => leaderOf(stream) || null,
        servers: ({ replicas }) => replicas.flatMap(({ server }) => server ?? []).join(' ') || null,
      },
      namesWidth: ({ replicas }) => replicasWidth(replicas),
      cell: ({ replicas, offline }) => {
        if (offline !== null) return <Name text={offline} className="truncate text-text-2" />;
        return replicas.length === 0 ? unknownText : <ReplicaSummary copies={replicas} />;
      },
    },
    storage: {
      ...textColumn('storage', t('streams:storage'), ({ config }) => config?.storage ?? null),
      width: '6rem',
      cell: ({ config }) => (
        <span className="text-text-2">
          {config?.storage == null ? unknownText : t(`streams:storages.${config.storage}`)}
        </span>
      ),
    },
    cluster: { ...textColumn('cluster', t('streams:cluster'), ({ cluster }) => cluster), width: 'minmax(6rem, 1fr)' },
    created: {
      ...textColumn('created', t('streams:created'), ({ created }) => exportedTime(created)),
      width: '10rem',
      compare: (a, b) => (a.created ?? 0) - (b.created ?? 0),
      cell: ({ created }) => (
        <span className="text-text-2">{created === null ? unknownText : formatMoment(created)}</span>
      ),
    },
    description: textColumn('description', t('streams:description'), ({ config }) => config?.description ?? null),
  } satisfies Record<string, StreamColumn>;
}

function Health({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  return (
    <span className="inline-flex items-center gap-2">
      <Status mark={stream.mark} word={t(`model:health.${conditionOf(stream)}`)} />
      {stream.source !== 'reported' && stream.asOf !== null && (
        <span className="type-small text-text-3">
          <Age at={stream.asOf} />
        </span>
      )}
    </span>
  );
}

/** A stream's value, with its source on hover. Muted if it is stale or 0. */
export function ReportedValue({ stream, reading }: { readonly stream: StreamModel; readonly reading: FormattedValue }) {
  const { t } = useTranslation();
  const isStale = isLastKnown(stream);
  const provenance = provenanceLabel(t, { by: leaderOf(stream), at: stream.asOf, isStale });
  return (
    <span className={isStale || reading.value === '0' ? 'text-text-3' : undefined}>
      <Quantity reading={reading} provenance={provenance} />
    </span>
  );
}
