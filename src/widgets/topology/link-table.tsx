import { useMemo, type ReactNode } from 'react';
import { compare, type Count } from '#domain/base/count.ts';
import { compareNaturally } from '#domain/cluster/topology/cluster-by-server.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import { formatBytes, formatCount, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import type { Column, Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { Status } from '#widgets/status.tsx';
import { formatRtt, linkAttributes, useLinkTexts } from './link-text.ts';

export interface LinkTableProps {
  readonly links: readonly TopologyLink[];
  readonly selected: string | null;
  readonly hrefOf: (link: TopologyLink) => string;
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort) => void;
  readonly filter: string;
  readonly empty: ReactNode;
}

const severity = ['crit', 'warn', 'busy', 'unknown', 'ok'] as const;

/** Lists all links: the graph's accessible equivalent, with exact numbers. */
export function LinkTable({ links, selected, hrefOf, sort, onSort, filter, empty }: LinkTableProps) {
  const { t } = useTranslation();
  const texts = useLinkTexts();
  const columns = useColumns();
  // Links with issues come first unless a column is sorted: a hundred servers have 4,950 links.
  const rows = useMemo(() => links.toSorted((a, b) => severity.indexOf(a.mark) - severity.indexOf(b.mark)), [links]);
  const text = useMemo(
    () => (link: TopologyLink) =>
      joinFacts([texts.name(link), texts.state(link), t(`topology:kind.${link.kind}`), ...link.accounts]),
    [texts, t],
  );
  return (
    <DataTable
      name="links"
      label={t('topology:links')}
      rows={rows}
      columns={columns}
      rowKey={({ key }) => key}
      rowHref={hrefOf}
      rowTone={({ key, mark }) => (key === selected ? 'selected' : mark === 'crit' ? 'crit' : 'normal')}
      rowData={(link) => ({ 'data-testid': 'topology-row', ...linkAttributes(link) })}
      sort={sort}
      onSort={onSort}
      filter={filter}
      filterText={text}
      empty={empty}
    />
  );
}

function useColumns(): readonly Column<TopologyLink>[] {
  const { t } = useTranslation();
  return useMemo(
    () => [
      {
        id: 'from',
        header: t('topology:from'),
        width: 'minmax(6rem,1.2fr)',
        compare: (a, b) => compareNaturally(a.from, b.from),
        value: ({ from }) => from,
        ...nameCell('server', ({ from }) => from),
      },
      {
        id: 'to',
        header: t('topology:to'),
        width: 'minmax(6rem,1.2fr)',
        compare: (a, b) => compareNaturally(a.to ?? '', b.to ?? ''),
        value: ({ to }) => to,
        names: { server: ({ to }) => to },
        cell: (link) => <FarEnd link={link} />,
      },
      {
        id: 'state',
        header: t('topology:stateHead'),
        width: 'minmax(9rem,1.4fr)',
        compare: (a, b) => severity.indexOf(a.mark) - severity.indexOf(b.mark),
        value: ({ state }) => state,
        cell: (link) => <LinkStateCell link={link} />,
      },
      {
        id: 'kind',
        header: t('topology:kindHead'),
        width: 'minmax(5rem,0.6fr)',
        priority: 2,
        compare: (a, b) => compareNaturally(a.kind, b.kind),
        value: ({ kind }) => kind,
        cell: ({ kind }) => t(`topology:kind.${kind}`),
      },
      {
        id: 'rtt',
        header: t('topology:rtt'),
        width: '6.5rem',
        align: 'end',
        priority: 2,
        first: 'descending',
        compare: (a, b) => (a.rtt ?? -1) - (b.rtt ?? -1),
        value: { rtt_ms: ({ rtt }) => rtt, slowest_rtt_ms: ({ slowest }) => slowest },
        cell: ({ rtt, slowest }) => (
          <span title={t('topology:slowest', { rtt: formatRtt(slowest) })}>{formatRtt(rtt)}</span>
        ),
      },
      {
        id: 'connections',
        header: t('topology:connections'),
        width: '7.5rem',
        align: 'end',
        priority: 3,
        first: 'descending',
        compare: (a, b) => a.connections - b.connections,
        value: ({ connections }) => (connections === 0 ? null : connections),
        cell: ({ connections }) => (connections === 0 ? unknownText : formatCount(connections)),
      },
      {
        id: 'accounts',
        header: t('topology:accounts'),
        width: 'minmax(6rem,1fr)',
        priority: 3,
        value: ({ accounts }) => accounts.join(' '),
        ...nameCell('other', ({ accounts }) => formatList(accounts, 'comma'), 'type-mono text-text-2'),
      },
      {
        id: 'pending',
        header: t('topology:pending'),
        width: '7rem',
        align: 'end',
        priority: 4,
        first: 'descending',
        compare: (a, b) => compare(a.pendingBytes, b.pendingBytes),
        value: { pending_bytes: pendingOf },
        cell: (link) => formatBytes(pendingOf(link)),
      },
      {
        id: 'compression',
        header: t('topology:compression'),
        width: 'minmax(7rem,0.8fr)',
        priority: 4,
        value: ({ compression }) => compression,
        cell: ({ compression }) => <span className="type-mono text-text-2">{literal(compression ?? unknownText)}</span>,
      },
    ],
    [t],
  );
}

/** Leaf node connections do not report it. */
function pendingOf({ pendingBytes, kind, connections }: TopologyLink): Count | null {
  return kind === 'leaf' || connections === 0 ? null : pendingBytes;
}

function FarEnd({ link }: { readonly link: TopologyLink }) {
  const { farEnd } = useLinkTexts();
  return link.to === null ? (
    <span className="text-text-2">{farEnd(link)}</span>
  ) : (
    <Name text={link.to} among="server" />
  );
}

function LinkStateCell({ link }: { readonly link: TopologyLink }) {
  const { state } = useLinkTexts();
  return <Status mark={link.mark} word={state(link)} />;
}
