import { useState, type ReactNode } from 'react';
import { formatNumber } from '#text/locale.ts';
import type { Sort } from '#ui/data-table/column.ts';
import { DataTable, type DataTableProps } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { TextField } from '#ui/field.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Up to this many rows are taken in at a glance. */
const maxUnfiltered = 12;

interface TablePanelProps<Row> extends Omit<DataTableProps<Row>, 'sort' | 'onSort' | 'filter' | 'empty'> {
  readonly note?: ReactNode;
}

/** A table of the move in a panel of its own, with its sort, and with a filter if it is long. */
export function TablePanel<Row>({ note, ...table }: TablePanelProps<Row>) {
  const { t } = useTranslation();
  const [sort, setSort] = useState<Sort | null>(null);
  const [filter, setFilter] = useState('');
  const label = t('streaming-move:filter');
  return (
    <Panel
      title={table.label}
      meta={formatNumber(table.rows.length)}
      padding="none"
      right={
        (table.rows.length > maxUnfiltered || filter !== '') && (
          <TextField
            type="search"
            label={label}
            labelHidden
            placeholder={label}
            value={filter}
            onChange={({ target }) => setFilter(target.value)}
          />
        )
      }
    >
      {note !== undefined && <p className="border-b border-line px-3 py-2 text-text-2">{note}</p>}
      <DataTable
        {...table}
        sort={sort}
        onSort={setSort}
        filter={filter}
        empty={<EmptyState title={t(filter === '' ? 'streaming-move:noChannels' : 'streaming-move:noMatch')} />}
      />
    </Panel>
  );
}
