import { Columns3, Download } from 'lucide-react';
import { use, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { PopoverButton } from '#ui/popover-button.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { NamedColumn } from './column.ts';
import { ColumnMenu } from './column-menu.tsx';
import { ExportMenu } from './export-menu.tsx';
import { TableHostContext } from './table-context.ts';

interface TableToolsProps<Row> {
  readonly name: string;
  /** The table's accessible name. */
  readonly label: string;
  readonly rows: readonly Row[];
  readonly columns: readonly NamedColumn<Row>[];
  /** The columns that are shown unless the user chooses otherwise. `null`: there is nothing to choose. */
  readonly defaults: readonly NamedColumn<Row>[] | null;
  readonly isPartial?: boolean;
  readonly isStale?: boolean;
}

/** A table's Columns and Export buttons. `DataTable` has them already; a table with markup of its own adds them. */
export function TableTools<Row>(props: TableToolsProps<Row>) {
  const { name, label, rows, columns, defaults, isPartial = false, isStale = false } = props;
  return (
    <TableButtons
      label={label}
      columnMenu={
        defaults === null ? undefined : () => <ColumnMenu table={name} columns={columns} defaults={defaults} />
      }
      exportMenu={(close) => <ExportMenu table={{ name, rows, columns, isPartial, isStale }} onSaved={close} />}
    />
  );
}

interface TableButtonsProps {
  readonly label?: string;
  readonly columnMenu?: (() => ReactNode) | undefined;
  readonly exportMenu?: (close: () => void) => ReactNode;
}

/** Renders into the head of the nearest page, panel or dialog. A button without its menu is disabled. */
export function TableButtons({ label = '', columnMenu, exportMenu }: TableButtonsProps) {
  const { t } = useTranslation();
  const { slot, isCompact } = use(TableHostContext);
  if (slot === null) return null;
  const shared = { description: label, isCompact };
  return createPortal(
    <>
      <PopoverButton {...shared} label={t('ui:table.columns')} icon={<Columns3 size={14} aria-hidden />}>
        {columnMenu}
      </PopoverButton>
      <PopoverButton {...shared} label={t('ui:table.export')} icon={<Download size={14} aria-hidden />}>
        {exportMenu}
      </PopoverButton>
    </>,
    slot,
  );
}
