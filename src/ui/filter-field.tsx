import { Search } from 'lucide-react';
import { useRef } from 'react';
import { Kbd } from './kbd.tsx';
import { useFilterKey } from './use-filter-key.ts';

export interface FilterFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onValue: (value: string) => void;
}

/** Filters a list. `/` focuses it from anywhere on the page; Enter goes on to the list, Escape clears it. */
export function FilterField({ label, value, onValue }: FilterFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  useFilterKey(input);
  return (
    <div className="relative flex w-56 max-w-full items-center">
      <Search size={14} aria-hidden className="pointer-events-none absolute left-2 text-text-3" />
      <input
        ref={input}
        type="search"
        data-filter=""
        aria-label={label}
        placeholder={label}
        value={value}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => {
          onValue(event.target.value);
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          onValue('');
          input.current?.blur();
          // So that Tab and the arrow keys go on from the page.
          input.current?.closest('main')?.focus({ preventScroll: true });
        }}
        className="h-7 w-full rounded-control border border-line-strong bg-panel pr-8 pl-7 placeholder:text-text-3 pointer-coarse:h-10 [&::-webkit-search-cancel-button]:hidden"
      />
      <Kbd className="pointer-events-none absolute right-1.5">/</Kbd>
    </div>
  );
}
