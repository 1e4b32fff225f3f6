import { useTranslation } from '#ui/translate.ts';

interface RowCheckboxProps {
  /** The header's box stands for all rows that match the filter. */
  readonly of: 'row' | 'all';
  readonly state: 'none' | 'some' | 'all';
  readonly onToggle: (isRange: boolean) => void;
}

/** A row's box is no tab stop: the row takes the focus and the keys. */
export function RowCheckbox({ of, state, onToggle }: RowCheckboxProps) {
  const { t } = useTranslation();
  const label = t(`ui:table.select.${of}`);
  return (
    <label className="-ml-1.5 flex h-7 w-6.5 shrink-0 cursor-pointer items-center justify-center">
      <input
        type="checkbox"
        aria-label={label}
        title={label}
        tabIndex={of === 'row' ? -1 : 0}
        checked={state === 'all'}
        ref={(box) => {
          if (box) box.indeterminate = state === 'some';
        }}
        onChange={({ nativeEvent, target }) => {
          onToggle(nativeEvent instanceof MouseEvent && nativeEvent.shiftKey);
          if (of === 'row') target.closest<HTMLElement>('[role=row]')?.focus({ preventScroll: true });
        }}
        className="size-3.5 shrink-0 cursor-pointer accent-accent pointer-coarse:size-5"
      />
    </label>
  );
}
