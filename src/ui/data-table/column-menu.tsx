import { isStorageBlocked } from '#lib/storage.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { NamedColumn } from './column.ts';
import { chosenColumns, defaultChoice, saveChoice, useColumnChoice } from './column-choice.ts';
import { noWidths, saveResizedWidths, useResizedWidths } from './column-widths.ts';

interface ColumnMenuProps<Row> {
  readonly table: string;
  readonly columns: readonly NamedColumn<Row>[];
  readonly defaults: readonly NamedColumn<Row>[];
}

/** One checkbox for each column, ticked if the table shows it now. */
export function ColumnMenu<Row>({ table, columns, defaults }: ColumnMenuProps<Row>) {
  const { t } = useTranslation();
  const choice = useColumnChoice(table);
  const resized = useResizedWidths(table);
  const shown = chosenColumns(columns, defaults, choice);
  const choose = (column: NamedColumn<Row>, isShown: boolean) => {
    const next = new Map(choice).set(column.id, isShown);
    if (isShown === defaults.includes(column)) next.delete(column.id);
    saveChoice(table, next);
  };
  return (
    <>
      {columns.map((column, at) => (
        <label
          key={column.id}
          className="flex min-h-7 items-center gap-2 rounded-control px-2 has-enabled:cursor-pointer has-enabled:hover:bg-raised pointer-coarse:min-h-10"
        >
          <input
            type="checkbox"
            className="shrink-0 accent-accent"
            checked={shown.includes(column)}
            disabled={at === 0}
            onChange={({ target }) => choose(column, target.checked)}
          />
          {column.header}
        </label>
      ))}
      <div className="mt-1 border-t border-line pt-1">
        <Button
          look="quiet"
          className="w-full"
          refused={choice.size + resized.size === 0 ? t('ui:table.isDefault') : undefined}
          onClick={() => {
            saveChoice(table, defaultChoice);
            saveResizedWidths(table, noWidths);
          }}
        >
          {t('ui:table.reset')}
        </Button>
        {isStorageBlocked() && <p className="type-small max-w-56 px-2 py-1 text-text-2">{t('ui:table.notSaved')}</p>}
      </div>
    </>
  );
}
