import { useMemo, type ReactNode } from 'react';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { compareNames } from '#lib/compare-names.ts';
import type { Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation } from '#ui/translate.ts';
import { serverAttributes } from './data-attributes.ts';
import { comparableRateKind } from './message-rate.ts';
import { contentColumns, reportColumns } from './server-columns/contents.tsx';
import { clusterColumn, nameColumn, tagsColumn, versionColumn } from './server-columns/identity.tsx';
import type { ServerColumn } from './server-columns/number-column.tsx';
import { healthColumn, processColumns } from './server-columns/process.tsx';

export interface ServerTableProps {
  /** Names the column choice and the exports. Each set of columns needs its own. */
  readonly name: string;
  readonly servers: readonly ServerModel[];
  /** From {@link useServerColumns}. A page may leave some out and add its own. */
  readonly columns: readonly ServerColumn[];
  readonly hrefOf: (server: ServerModel) => string;
  readonly sort?: Sort | null;
  readonly onSort?: (sort: Sort) => void;
  readonly empty: ReactNode;
}

/**
 * Lists servers with their contents and load. One that is not responding keeps its last values, hatched and with their
 * time.
 */
export function ServerTable({ name, servers, columns, hrefOf, sort, onSort, empty }: ServerTableProps) {
  const { t } = useTranslation();
  const rows = useMemo(() => servers.toSorted((a, b) => compareNames(a.name, b.name)), [servers]);
  return (
    <DataTable
      name={name}
      label={t('servers:title')}
      rows={rows}
      columns={columns}
      rowKey={(server) => server.name}
      rowHref={hrefOf}
      rowTone={(server) => (server.presence.kind === 'answering' ? 'normal' : 'silent')}
      rowData={(server) => ({ 'data-testid': 'server-row', ...serverAttributes(server) })}
      {...(onSort === undefined ? {} : { onSort, sort: sort ?? null })}
      empty={empty}
    />
  );
}

/** The columns that are counted from the streams, and not reported by the server. */
const ofStreams = ['leads', 'copies', 'only'];

/**
 * `report`: each server's contents and API requests, as in the `nats` CLI's report. `tenant`: what it holds of one
 * account, and nothing of its load.
 */
export function useServerColumns(
  servers: readonly ServerModel[],
  view: 'health' | 'report' | 'tenant',
): readonly ServerColumn[] {
  const { t } = useTranslation();
  const common = commonVersion(servers);
  const counted = comparableRateKind(servers);
  const hasSeveralClusters = new Set(servers.map(({ cluster }) => cluster)).size > 1;
  const hasTags = servers.some(({ tags }) => tags.length > 0);
  return useMemo(() => {
    const named = [nameColumn(t), clusterColumn(t, hasSeveralClusters)];
    if (view === 'report') return [...named, ...reportColumns(t)];
    const described = [...named, versionColumn(t, common), tagsColumn(t, hasTags)];
    if (view === 'tenant') return [...described, ...contentColumns(t).filter(({ id }) => ofStreams.includes(id))];
    return [...described, healthColumn(t), ...contentColumns(t), ...processColumns(t, counted)];
  }, [t, common, counted, hasSeveralClusters, hasTags, view]);
}

/** Returns the most common version. Other versions are flagged. */
function commonVersion(servers: readonly ServerModel[]): string | null {
  const counts = new Map<string, number>();
  for (const { version } of servers) if (version !== null) counts.set(version, (counts.get(version) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0] ?? null;
}
