import { clsx } from 'clsx';
import { useEffect, useRef } from 'react';

interface LinkTab {
  readonly id: string;
  readonly label: string;
  /** A count. */
  readonly meta?: string | undefined;
  readonly href: string;
}

interface LinkTabsProps {
  readonly label: string;
  readonly tabs: readonly LinkTab[];
  readonly current: string;
}

/** Tabs for the screens of one object, each with its own URL. */
export function LinkTabs({ label, tabs, current }: LinkTabsProps) {
  const row = useRef<HTMLElement>(null);
  // A narrow screen shows only some of the tabs. `scrollIntoView` would also scroll the page around a frame.
  useEffect(() => {
    const tab = row.current?.querySelector<HTMLElement>('[aria-current]');
    if (row.current && tab) row.current.scrollLeft = tab.offsetLeft - (row.current.clientWidth - tab.offsetWidth) / 2;
  }, []);
  return (
    <nav
      ref={row}
      aria-label={label}
      className="relative flex shrink-0 gap-5 overflow-x-auto shadow-[inset_0_-1px_var(--line)]"
    >
      {tabs.map(({ id, label: word, meta, href }) => (
        <a
          key={id}
          href={href}
          aria-current={id === current ? 'page' : undefined}
          className={clsx(
            'flex min-h-10 shrink-0 items-center gap-1.5 border-b-2 pt-0.5 no-underline focus-visible:focus-ring-inset',
            id === current
              ? 'border-accent text-text'
              : 'border-transparent text-text-2 hover:text-text forced-colors:border-b-0',
          )}
        >
          {word}
          {meta !== undefined && <span className="type-small text-text-3"> {meta}</span>}
        </a>
      ))}
    </nav>
  );
}
