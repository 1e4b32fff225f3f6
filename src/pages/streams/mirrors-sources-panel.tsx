import { useMemo } from 'react';
import { compare } from '../../domain/base/count';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import type { HealthMark, StreamModel } from '../../domain/cluster/model/cluster-model';
import { upstreamLinksOf, type UpstreamLink, type UpstreamState } from '../../domain/cluster/model/upstreams';
import { useStreams } from '../../state/cluster/use-streams';
import { useClusterKey } from '../../state/use-page-search';
import { formatCount, formatLastSeen } from '../../text/format';
import { paths } from '../../text/paths';
import type { Column } from '../../ui/data-table/column';
import { DataTable } from '../../ui/data-table/data-table';
import { Panel } from '../../ui/panel';
import { useTranslation, type Translate } from '../../ui/translate';
import { MirrorsAndSourcesDiagram } from '../../widgets/mirrors-sources-diagram';
import { Name } from '../../widgets/name';
import { Status } from '../../widgets/status';
import { StreamNames } from '../../widgets/stream-names';

type SourcingRow = UpstreamLink & { readonly way: 'into' | 'outOf' };

const marks: Readonly<Record<UpstreamState, HealthMark>> = {
  even: 'ok',
  behind: 'busy',
  silent: 'warn',
  failing: 'crit',
  unknown: 'unknown',
};

const stateNames: Readonly<Record<UpstreamState, string>> = {
  even: 'in_sync',
  behind: 'behind',
  silent: 'not_seen',
  failing: 'failing',
  unknown: 'unknown',
};

/** Shows a stream's mirrors and sources in both directions, with the lag of each. */
export function MirrorsAndSourcesPanel({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows: streams } = useStreams();
  const feeds = useMemo(() => upstreamLinksOf(stream, streams), [stream, streams]);
  const columns = useMemo(() => sourcingColumns(t), [t]);
  const rows: readonly SourcingRow[] = [
    ...feeds.into.map((feed) => ({ ...feed, way: 'into' as const })),
    ...feeds.outOf.map((feed) => ({ ...feed, way: 'outOf' as const })),
  ];
  if (rows.length === 0) return null;
  const href = (key: StreamKey) => paths.stream(cluster, streamPlace(key));
  return (
    <Panel title={t('streams:feeds.title')} meta={formatCount(rows.length)} padding="none">
      <StreamNames of={streams}>
        <MirrorsAndSourcesDiagram name={stream.name} feeds={feeds} markOf={({ state }) => marks[state]} />
        <DataTable
          name="mirrors-and-sources"
          label={t('streams:feeds.title')}
          rows={rows}
          columns={columns}
          rowKey={(row) => `${row.way}\n${row.kind}\n${row.external ?? ''}\n${row.name}`}
          rowHref={(row) => (row.stream === null ? undefined : href(row.stream))}
          rowData={(row) => ({ 'data-testid': 'feed-row', 'data-state': row.state, 'data-way': row.way })}
        />
      </StreamNames>
    </Panel>
  );
}

function sourcingColumns(t: Translate): readonly Column<SourcingRow>[] {
  return [
    {
      id: 'name',
      header: t('streams:stream'),
      width: 'minmax(8rem, 2fr)',
      value: { stream: ({ name }) => name, external_api: ({ external }) => external },
      names: { stream: ({ name }) => name, subject: ({ external }) => external },
      cell: (row) => (
        <span className="flex items-baseline gap-1">
          <Name text={row.name} among="stream" className="type-strong" />{' '}
          {row.external !== null && <Name text={row.external} among="subject" className="type-mono text-text-3" />}
        </span>
      ),
    },
    {
      id: 'way',
      header: t('streams:feeds.way'),
      width: 'minmax(11.5rem, 1fr)',
      priority: 2,
      value: { kind: ({ kind }) => kind, direction: ({ way }) => (way === 'into' ? 'upstream' : 'downstream') },
      cell: (row) => t(`streams:feeds.${row.way}.${row.kind}`),
    },
    {
      id: 'state',
      header: t('streams:state'),
      width: 'minmax(9rem, 2fr)',
      value: ({ state }) => stateNames[state],
      cell: (row) => <Status mark={marks[row.state]} word={describeState(t, row)} />,
    },
    {
      id: 'lag',
      header: t('streams:feeds.lag'),
      width: '7rem',
      align: 'end',
      priority: 2,
      compare: (a, b) => compare(a.lag ?? -1, b.lag ?? -1),
      value: ({ lag, active, state }) => (active === null || state === 'unknown' ? null : lag),
      cell: (row) => formatCount(row.lag),
    },
    {
      id: 'heard',
      header: t('streams:feeds.lastSeen'),
      width: '7rem',
      align: 'end',
      priority: 3,
      value: { seen_ms_ago: ({ active }) => active },
      cell: (row) => (row.active === null ? t('streams:feeds.never') : formatLastSeen(row.active)),
    },
    {
      id: 'error',
      header: t('streams:feeds.error'),
      width: 'minmax(8rem, 2fr)',
      priority: 3,
      value: ({ error }) => error,
      cell: (row) => row.error !== null && <Name text={row.error} className="text-crit-ink" />,
    },
  ];
}

function describeState(t: Translate, { state, lag }: UpstreamLink): string {
  return t(`streams:feeds.states.${state}`, { count: lag ?? 0 });
}
