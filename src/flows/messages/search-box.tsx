import { Search, X } from 'lucide-react';
import { useRef, type ComponentProps, type ReactNode } from 'react';
import { Kbd } from '#ui/kbd.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useFilterKey } from '#ui/use-filter-key.ts';

export interface SearchChip {
  readonly label: string;
  readonly value: string;
  /** Puts it back into the field. */
  readonly onEdit: () => void;
  readonly onRemove: () => void;
}

interface SearchBoxProps extends ComponentProps<'input'> {
  readonly chips: readonly SearchChip[];
  readonly value: string;
  readonly onValue: (value: string) => void;
  /** Hangs below the box. */
  readonly children?: ReactNode;
}

/** A search field that holds what already applies as chips. `/` focuses it, and Backspace removes the last chip. */
export function SearchBox({ chips, value, onValue, onKeyDown, placeholder, children, ...rest }: SearchBoxProps) {
  const { t } = useTranslation();
  const input = useRef<HTMLInputElement>(null);
  useFilterKey(input);
  const thenType = (act: () => void) => {
    act();
    input.current?.focus();
  };
  return (
    <div className="relative flex min-h-9 min-w-0 grow basis-64 items-center gap-1.5 rounded-control border border-line-strong bg-panel px-2.5 has-[input:focus-visible]:focus-ring-inset">
      <Search size={14} aria-hidden className="shrink-0 text-text-3" />
      <div className="flex min-w-0 flex-1 flex-wrap items-center gap-1 py-1">
        {chips.map((chip) => (
          <span key={chip.label} data-testid="search-chip" className="flex h-6 max-w-full rounded-control bg-raised">
            <button
              type="button"
              onClick={() => thenType(chip.onEdit)}
              className="flex min-w-0 items-center gap-1.5 pl-2"
            >
              <span className="type-small shrink-0 text-text-2">{chip.label}</span>{' '}
              <bdi className="type-mono truncate">{chip.value}</bdi>
            </button>
            <button
              type="button"
              aria-label={t('messages:find.remove', { name: chip.label })}
              onClick={() => thenType(chip.onRemove)}
              className="flex w-6 shrink-0 items-center justify-center text-text-3 hover:text-text"
            >
              <X size={12} aria-hidden />
            </button>
          </span>
        ))}
        <input
          {...rest}
          ref={input}
          data-filter=""
          value={value}
          placeholder={chips.length === 0 ? placeholder : undefined}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={({ target }) => onValue(target.value)}
          onKeyDown={(event) => {
            if (event.nativeEvent.isComposing) return;
            onKeyDown?.(event);
            if (event.key === 'Backspace' && value === '' && !event.repeat) chips.at(-1)?.onRemove();
            if (event.key !== 'Escape') return;
            event.stopPropagation();
            onValue('');
            // So that Tab and the arrow keys go on from the page.
            input.current?.closest('main')?.focus({ preventScroll: true });
          }}
          className="h-6 w-0 min-w-12 flex-1 px-1 text-ellipsis outline-none! placeholder:text-text-3 pointer-coarse:h-8"
        />
      </div>
      {chips.length === 0 && <Kbd>/</Kbd>}
      {children}
    </div>
  );
}
