import { useMemo } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { compareCopies } from '#domain/cluster/balance/copies/site-pairs.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useCopies } from '#state/cluster/use-copies.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { paths } from '#text/paths.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { copyColumns } from '#widgets/copies/copy-columns.tsx';
import { StreamDiagram, type CopyAtStream } from '#widgets/copies/stream-diagram.tsx';
import { Name } from '#widgets/name.tsx';
import { StreamNames } from '#widgets/stream-names.tsx';

/** Shows a stream's mirrors and sources in both directions, with what each has copied, has skipped and has yet to copy. */
export function MirrorsAndSourcesPanel({ stream: { key, name } }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows: streams } = useStreams();
  const { rows: copies } = useCopies({ stream: key });
  const columns = useMemo(() => sourcingColumns(t), [t]);
  const rows = useMemo(() => {
    const sorted = copies.toSorted(compareCopies);
    const into = sorted.filter(({ stream }) => stream === key).map((copy): CopyAtStream => ({ ...copy, way: 'into' }));
    const outOf = sorted
      .filter(({ stream }) => stream !== key)
      .map((copy): CopyAtStream => ({ ...copy, way: 'outOf', name: streamPlace(copy.stream).name }));
    return [...into, ...outOf];
  }, [copies, key]);
  if (rows.length === 0) return null;
  const hrefOf = ({ way, stream, upstream }: CopyAtStream) => {
    const other = way === 'into' ? upstream : stream;
    return other === null ? undefined : paths.stream(cluster, streamPlace(other));
  };
  return (
    <Panel title={t('copies:title')} meta={formatCount(rows.length)} padding="none">
      <StreamNames of={streams}>
        <StreamDiagram name={name} copies={rows} />
        <DataTable
          name="mirrors-and-sources"
          label={t('copies:title')}
          rows={rows}
          columns={columns}
          rowKey={(row) => row.key}
          rowHref={hrefOf}
          rowData={(row) => ({ 'data-testid': 'feed-row', 'data-state': row.state, 'data-way': row.way })}
        />
      </StreamNames>
    </Panel>
  );
}

function sourcingColumns(t: Translate): readonly Column<CopyAtStream>[] {
  const placeOf = ({ way, external, from, to }: CopyAtStream) => (way === 'into' ? external : from === to ? null : to);
  return [
    {
      id: 'name',
      header: t('streams:stream'),
      width: 'minmax(8rem, 6fr)',
      value: { stream: ({ name }) => name, external_api: ({ external }) => external },
      names: { stream: ({ name }) => name, subject: placeOf },
      cell: (row) => (
        <span className="flex items-baseline gap-1">
          <Name text={row.name} among="stream" className="type-strong" />{' '}
          {placeOf(row) && <Name text={placeOf(row) ?? ''} among="subject" className="type-mono text-text-3" />}
        </span>
      ),
    },
    {
      id: 'way',
      header: t('copies:way'),
      width: 'minmax(11.5rem, 1fr)',
      priority: 3,
      isOptional: true,
      value: { kind: ({ kind }) => kind, direction: ({ way }) => (way === 'into' ? 'upstream' : 'downstream') },
      cell: (row) => t(`copies:${row.way}.${row.kind}`),
    },
    ...copyColumns<CopyAtStream>(t),
  ];
}
