import { useMemo } from 'react';
import { arrange } from '../../domain/cluster/placement/arrange';
import { useClusterKey } from '../../state/use-page-search';
import { formatCount } from '../../text/format';
import { paths } from '../../text/paths';
import { sortOf, sortText } from '../../ui/data-table/column';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { PlacementTable } from '../../widgets/placement/placement-table';
import { NoRows } from './no-rows';
import type { ViewProps } from './view-props';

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
