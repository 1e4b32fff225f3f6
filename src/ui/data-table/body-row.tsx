import { clsx } from 'clsx';
import { memo, useMemo, type MouseEvent, type ReactNode } from 'react';
import type { RowData, RowTone } from './column.ts';
import type { Layout } from './layout.ts';
import { RowCells } from './row-cells.tsx';
import { RowCheckbox } from './row-checkbox.tsx';

interface BodyRowProps<Row> {
  readonly row: Row;
  readonly rowId: string;
  readonly index: number;
  /** In px. */
  readonly top: number;
  readonly layout: Layout<Row>;
  readonly href: string | undefined;
  readonly tone: RowTone;
  readonly data: ((row: Row) => RowData) | undefined;
  readonly tabbable: boolean;
  readonly onActive: (key: string) => void;
  /** `undefined`: the table has no check boxes. */
  readonly isTicked: boolean | undefined;
  readonly onToggle: (key: string, isRange: boolean) => void;
}

const tones: Readonly<Record<RowTone, string>> = {
  normal: '',
  silent: 'hatched text-text-2',
  warn: 'bg-warn-tint',
  crit: 'shadow-[inset_2px_0_var(--crit)]',
  selected: 'bg-accent-tint',
};

function BodyRowInner<Row>({
  row,
  rowId,
  index,
  top,
  layout,
  href,
  tone,
  data,
  tabbable,
  onActive,
  isTicked,
  onToggle,
}: BodyRowProps<Row>) {
  // Ticking or moving a row leaves its cells alone.
  const cells = useMemo(
    () => new Map([...layout.line1, ...layout.line2].map((column) => [column, column.cell(row)])),
    [layout, row],
  );
  const first = (content: ReactNode) => {
    const linked =
      href === undefined ? (
        content
      ) : (
        <a href={href} tabIndex={-1} className="block truncate text-inherit no-underline hover:underline">
          {content}
        </a>
      );
    return isTicked === undefined ? (
      linked
    ) : (
      <div className="flex items-center [&>a]:flex-1">
        <RowCheckbox of="row" state={isTicked ? 'all' : 'none'} onToggle={(isRange) => onToggle(rowId, isRange)} />
        {linked}
      </div>
    );
  };
  return (
    <div
      {...data?.(row)}
      role="row"
      aria-rowindex={index + 2}
      aria-selected={tone === 'selected' ? true : isTicked}
      data-row={rowId}
      data-index={index}
      tabIndex={tabbable ? 0 : -1}
      onFocus={() => {
        onActive(rowId);
      }}
      onClick={href === undefined ? undefined : follow}
      className={clsx(
        'absolute inset-x-0 top-0 flex flex-col justify-center border-b border-line focus-visible:focus-ring-inset',
        href !== undefined && 'cursor-pointer hover:bg-raised',
        tones[tone],
        isTicked === true && tones.selected,
      )}
      style={{ transform: `translateY(${String(top)}px)`, height: layout.rowHeight }}
    >
      <RowCells
        layout={layout}
        content={(column) => (column === layout.line1[0] ? first(cells.get(column)) : cells.get(column))}
      />
    </div>
  );
}

/** Re-renders only when its row object, position or layout changes. */
// `memo` drops a component's type parameter; the cast restores it.
// oxlint-disable-next-line typescript/consistent-type-assertions
export const BodyRow = memo(BodyRowInner) as typeof BodyRowInner;

/** The whole row acts as a link, but text stays selectable and nested controls and dialogs keep their own clicks. */
function follow(event: MouseEvent<HTMLElement>) {
  if (event.target instanceof Element && event.target.closest('a, button, input, select, label, dialog') !== null)
    return;
  if (getSelection()?.isCollapsed === false) return;
  const link = event.currentTarget.querySelector('a');
  if (link === null) return;
  if (event.ctrlKey || event.metaKey) window.open(link.href, '_blank', 'noopener');
  else link.click();
}
