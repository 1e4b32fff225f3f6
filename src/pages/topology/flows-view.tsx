import { useMemo } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import { copyMark, isStopped, type CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import { compareCopies, pairKeyOf, sitePairsOf, type SitePair } from '#domain/cluster/balance/copies/site-pairs.ts';
import { linksOf } from '#domain/cluster/model/upstreams.ts';
import { useCopies } from '#state/cluster/use-copies.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { sortOf, sortText, type Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Mark } from '#ui/mark.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { copyColumns } from '#widgets/copies/copy-columns.tsx';
import { SiteDiagram } from '#widgets/copies/site-diagram.tsx';
import { Name } from '#widgets/name.tsx';
import type { TopologySearch } from './topology-page.tsx';

interface FlowsViewProps {
  readonly values: TopologySearch;
  readonly set: (change: Partial<TopologySearch>) => void;
}

/** The streams that copy from each other: by site, and one by one. */
export function FlowsView({ values: { sites, filter, sort }, set }: FlowsViewProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows: copies } = useCopies();
  const pairs = useMemo(() => sitePairsOf(copies), [copies]);
  const rows = useMemo(
    () => copies.filter((copy) => sites === '' || pairKeyOf(copy) === sites).toSorted(compareCopies),
    [copies, sites],
  );
  const columns = useMemo(() => flowColumns(t), [t]);
  if (pairs.length === 0) return <NoFlows />;
  return (
    <>
      <Headline copies={copies} pairs={pairs} />
      <Panel title={t('copies:sites')} meta={formatCount(pairs.length)} padding="none">
        <SiteDiagram pairs={pairs} selected={sites} onSelect={(key) => set({ sites: key })} />
      </Panel>
      <Panel title={t('copies:title')} meta={formatCount(rows.length)} padding="none">
        <div className="border-b border-line px-3 py-2">
          <FilterField label={t('copies:filter')} value={filter} onValue={(text) => set({ filter: text })} />
        </div>
        <DataTable
          name="flows"
          label={t('copies:title')}
          rows={rows}
          columns={columns}
          rowKey={({ key }) => key}
          rowHref={({ stream }) => paths.stream(cluster, streamPlace(stream))}
          rowData={({ state }) => ({ 'data-testid': 'flow-row', 'data-state': state })}
          sort={sortOf(sort)}
          onSort={(next) => set({ sort: sortText(next) })}
          filter={filter}
          filterText={filterTextOf}
          empty={<EmptyState title={t('copies:noneFiltered')} />}
        />
      </Panel>
    </>
  );
}

/** A stream has been reported for a moment before it is compared with its upstream. */
function NoFlows() {
  const { t } = useTranslation();
  const { rows, isReading } = useStreams();
  if (isReading || rows.some((stream) => linksOf(stream).length > 0))
    return <Skeleton label={t('model:loading')} lines={4} />;
  return <EmptyState title={t('copies:none')} />;
}

function Headline({ copies, pairs }: { readonly copies: readonly CopyBalance[]; readonly pairs: readonly SitePair[] }) {
  const { t } = useTranslation();
  const count = (is: (copy: CopyBalance) => boolean) => copies.filter(is).length;
  const counts = {
    stopped: count(({ state }) => isStopped(state)),
    skipped: count(({ skipped }) => skipped.least > 0),
    behind: count(({ state }) => state === 'behind'),
    unverified: count(({ state }) => state === 'unverified'),
  };
  const parts = (['stopped', 'skipped', 'behind', 'unverified'] as const).flatMap((kind) =>
    counts[kind] === 0 ? [] : t(`copies:headline.${kind}`, { count: counts[kind], of: copies.length }),
  );
  const mark = counts.stopped + counts.skipped > 0 ? 'warn' : copyMark[pairs[0]?.worst.state ?? 'unknown'];
  return (
    <p
      data-testid="flows-headline"
      className={`type-lead flex items-baseline gap-2 ${mark === 'warn' ? toneText.warn : ''}`}
    >
      <Mark tone={mark} label={t(`model:mark.${mark}`)} />
      {parts.length === 0 ? t('copies:headline.allEven') : joinSentences(parts)}
    </p>
  );
}

function flowColumns(t: Translate): readonly Column<CopyBalance>[] {
  const end = (site: string, name: string) => (
    <span className="flex items-baseline gap-1.5">
      <Name text={name} among="stream" className="type-strong" />{' '}
      <Name text={site} among="subject" className="max-w-2/5 shrink-0 text-text-3" />
    </span>
  );
  const copier = ({ stream }: CopyBalance) => streamPlace(stream);
  return [
    {
      id: 'from',
      header: t('topology:from'),
      width: 'minmax(9rem, 6fr)',
      value: { upstream: ({ name }) => name, from_site: ({ from }) => from, external_api: ({ external }) => external },
      names: { stream: ({ name }) => name, subject: ({ from }) => from },
      cell: ({ from, name }) => end(from, name),
    },
    {
      id: 'to',
      header: t('topology:to'),
      width: 'minmax(9rem, 6fr)',
      value: {
        stream: (copy) => copier(copy).name,
        account: (copy) => copier(copy).account,
        to_site: ({ to }) => to,
        kind: ({ kind }) => kind,
      },
      names: { stream: (copy) => copier(copy).name, subject: ({ to }) => to },
      cell: (copy) => end(copy.to, copier(copy).name),
    },
    ...copyColumns(t).map((column) => (column.id === 'lag' ? { ...column, isHidden: true } : column)),
  ];
}

function filterTextOf({ from, to, name, stream }: CopyBalance): string {
  const copier = streamPlace(stream);
  return [from, to, name, copier.account, copier.name].join(' ');
}
