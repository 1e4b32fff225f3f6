import { useMemo } from 'react';
import { arrange } from '#domain/cluster/placement/arrange.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { paths } from '#text/paths.ts';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PlacementTable } from '#widgets/placement/placement-table.tsx';
import { NoRows } from './no-rows.tsx';
import type { ViewProps } from './view-props.ts';

/** The matrix as a table: one row per stream, with its replicas as text. */
export function TableView({ placement, values, set }: ViewProps) {
  const { rows } = placement;
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const shown = useMemo(
    () =>
      arrange(rows, { group: '', sort: 'name', descending: false, search: values.filter }).flatMap((one) => one.rows),
    [rows, values.filter],
  );
  return (
    <Panel title={t('streams:title')} meta={formatCount(shown.length)} padding="none" className="min-h-0 flex-1">
      <PlacementTable
        rows={shown}
        hrefOf={({ stream }) => paths.stream(cluster, stream)}
        sort={sortOf(values.sort)}
        onSort={(sort) => set({ sort: sortText(sort) })}
        empty={<NoRows placement={placement} set={set} />}
      />
    </Panel>
  );
}
