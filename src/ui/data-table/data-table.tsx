import { useVirtualizer } from '@tanstack/react-virtual';
import { clsx } from 'clsx';
import { useEffect, useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { SiblingsContext, useSiblingsWith } from '#ui/names/name-scope.tsx';
import { useWidth } from '#ui/use-width.ts';
import { TemplateContext } from './cell-line.tsx';
import type { Column, RowData, RowTone, Sort } from './column.ts';
import { HeaderRow } from './header-row.tsx';
import { BodyRow } from './body-row.tsx';
import { templateOf } from './layout.ts';
import { RowCheckbox } from './row-checkbox.tsx';
import { TableTools } from './table-tools.tsx';
import { TotalsRow } from './totals-row.tsx';
import { useContentWidths } from './use-content-widths.ts';
import { useGradualRows } from './use-gradual-rows.ts';
import { useLayout } from './use-layout.ts';
import { useListEntry } from './use-list-entry.ts';
import { useRowChoice, type RowChoice } from './use-row-choice.ts';
import { useShownRows } from './use-shown-rows.ts';
import { useTableKeys } from './use-table-keys.ts';

export interface DataTableProps<Row> {
  /** Names the table's stored column choice and its exported files: `streams`. */
  readonly name: string;
  /** The table's accessible name. */
  readonly label: string;
  /** Keep unchanged row objects identical: only changed rows re-render. */
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  readonly rowKey: (row: Row) => string;
  /** The row's URL, built with `paths`. Enter or a click anywhere on the row opens it. */
  readonly rowHref?: (row: Row) => string | undefined;
  readonly rowTone?: (row: Row) => RowTone;
  /** A row's `data-` attributes, which expose its state to tests and tools. */
  readonly rowData?: (row: Row) => RowData;
  /** The order without a sort, and of rows that sort alike. Default: as given. Must keep its identity. */
  readonly order?: (a: Row, b: Row) => number;
  readonly sort?: Sort | null;
  readonly onSort?: (sort: Sort) => void;
  readonly filter?: string;
  readonly filterText?: (row: Row) => string;
  /** Fills the parent's height and scrolls inside. Otherwise the table fits its rows, up to 70% of the window. */
  readonly fill?: boolean;
  /** Draws a short list at once, not over several frames: complete sooner, but in one long task. */
  readonly isUrgent?: boolean;
  /** Called when the last row becomes visible, and again after rows are added. For lists that load page by page. */
  readonly onEnd?: (() => void) | undefined;
  /** Rows may be missing, for example because not all are loaded. Exports say so. */
  readonly isPartial?: boolean;
  /** These rows are no longer updated, although the cluster's model may be. Exports say so. */
  readonly isStale?: boolean;
  /** Gives each row a check box. */
  readonly choice?: RowChoice | undefined;
  /** Shown when there are no rows after filtering. */
  readonly empty?: ReactNode;
  readonly className?: string;
}

const noRows: readonly never[] = [];

/**
 * A table of any length, with virtual rows, sorting, keyboard navigation (j, k, arrows, Home, End, Enter), two-line
 * rows on a phone, totals, a choice of columns and of their widths, and export.
 */
export function DataTable<Row>(props: DataTableProps<Row>) {
  const {
    label,
    rows,
    order,
    rowKey,
    rowHref,
    rowTone,
    rowData,
    filter = '',
    filterText,
    fill = false,
    className,
  } = props;
  const { name, sort = null, onSort, isPartial = false, isStale = false } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const width = useWidth(scroller);
  // Rows wait for the width, which decides their columns. Otherwise all of them would be rendered twice.
  const [isMeasured, setMeasured] = useState(false);
  useLayoutEffect(() => setMeasured(true), []);
  const { column: sortedBy, direction } = sort ?? {};
  const selection = useMemo(() => {
    const stable = sortedBy === undefined || direction === undefined ? null : { column: sortedBy, direction };
    return { rows, columns: props.columns, sort: stable, order, filter, filterText };
  }, [rows, props.columns, sortedBy, direction, order, filter, filterText]);
  const current = useShownRows(selection);
  const { shown = noRows, columns = props.columns } = current ?? {};
  // A long table shows its previous result for a moment. That nothing matched then says nothing about now.
  const isSettled = current?.filter === filter && current.rows.length === rows.length;
  const layout = useLayout(name, columns, rows, width, current?.nameWidths);
  const template = templateOf(layout, width, useContentWidths(scroller));
  const names = useMemo(() => [...layout.line1, ...layout.line2].flatMap((column) => column.names ?? []), [layout]);
  const siblings = useSiblingsWith(rows, names);
  const hasTotals = shown.length > 0 && [...layout.line1, ...layout.line2].some(({ total }) => total !== undefined);
  const [activeKey, setActiveKey] = useState<string | null>(null);
  const found = activeKey === null ? -1 : shown.findIndex((row) => rowKey(row) === activeKey);
  const active = Math.max(found, 0);

  // The library mutates its return value, so the React Compiler must skip this component. Rows are memoised by hand.
  // oxlint-disable-next-line react/incompatible-library
  const virtual = useVirtualizer({
    count: shown.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => layout.rowHeight,
    overscan: 4,
    // Otherwise a scroll renders, lays out and paints its new rows in one task.
    useFlushSync: false,
    scrollPaddingStart: layout.headHeight,
    scrollPaddingEnd: hasTotals ? layout.headHeight + layout.rowHeight : 0,
    initialRect: { width: 1200, height: 800 },
  });
  // A new width may change the row height, which the library reads only once.
  useLayoutEffect(() => {
    virtual.measure();
  }, [virtual, layout.rowHeight]);
  // Scroll to the top when the filter or sort changes.
  useLayoutEffect(() => {
    if (scroller.current) scroller.current.scrollTop = 0;
  }, [current?.filter, current?.sort?.column, current?.sort?.direction]);
  const items = isMeasured && siblings !== null ? virtual.getVirtualItems() : [];
  const atEnd = current?.rows === rows && shown.length > 0 && (items.at(-1)?.index ?? -1) >= shown.length - 1;
  const visible = items.flatMap((item) => {
    const row = shown[item.index];
    return row === undefined ? [] : [{ item, row, key: rowKey(row) }];
  });
  const admitted = useGradualRows(
    visible.map(({ key }) => key),
    props.isUrgent === true && current?.isLong === false,
  );
  const drawnKeys = [...admitted].join();
  // Lays out a long table's new rows now, so that this is not one task with painting them.
  useLayoutEffect(() => {
    if (current?.isLong) scroller.current?.getBoundingClientRect();
  }, [current, drawnKeys]);
  const { onEnd } = props;
  useEffect(() => {
    if (atEnd) onEnd?.();
  }, [atEnd, shown.length, onEnd]);
  const ticks = useRowChoice(props.choice, shown, rowKey, current?.rows === rows && current.filter === filter);
  const onKeys = useTableKeys(scroller, virtual, shown, rowKey, active, setActiveKey);
  const isDrawn = visible[0] === undefined ? isMeasured && shown.length === 0 : admitted.has(visible[0].key);
  useListEntry(scroller, current?.filter === filter && isDrawn);

  return (
    <SiblingsContext value={siblings}>
      <TableTools
        name={name}
        label={label}
        rows={shown}
        columns={columns}
        defaults={layout.defaults}
        isPartial={isPartial || current?.rows.length !== rows.length}
        isStale={isStale}
      />
      <div
        ref={scroller}
        role="grid"
        data-list=""
        aria-label={label}
        aria-busy={shown.length === 0 && !isSettled}
        aria-rowcount={shown.length + (hasTotals ? 2 : 1)}
        aria-colcount={layout.line1.length + layout.line2.length}
        aria-multiselectable={props.choice && true}
        onKeyDown={(event) => {
          ticks.onKeyDown(event);
          onKeys(event);
        }}
        className={clsx(
          'relative min-w-0 overflow-auto',
          fill ? 'h-full min-h-0 flex-1' : 'max-h-[calc(70*var(--vh))]',
          className,
        )}
      >
        <TemplateContext value={template}>
          <HeaderRow
            table={name}
            layout={layout}
            sort={sort}
            onSort={onSort}
            before={props.choice && <RowCheckbox of="all" state={ticks.coverage} onToggle={ticks.toggleAll} />}
          />
          <div
            role="rowgroup"
            className="relative"
            style={{ height: virtual.getTotalSize(), minWidth: layout.minWidth }}
          >
            {visible.map(({ item, row, key }) => {
              if (!admitted.has(key)) return null;
              return (
                <BodyRow
                  key={key}
                  row={row}
                  rowId={key}
                  index={item.index}
                  top={item.start}
                  layout={layout}
                  href={rowHref?.(row)}
                  tone={rowTone?.(row) ?? 'normal'}
                  data={rowData}
                  tabbable={item.index === active}
                  onActive={setActiveKey}
                  isTicked={props.choice?.keys.has(key)}
                  onToggle={ticks.toggle}
                />
              );
            })}
          </div>
          {hasTotals && <TotalsRow rows={shown} layout={layout} />}
        </TemplateContext>
        {current?.shown.length === 0 && isSettled && (
          <div role="row">
            <div role="gridcell">{props.empty}</div>
          </div>
        )}
      </div>
    </SiblingsContext>
  );
}
