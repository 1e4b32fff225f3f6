import { clsx } from 'clsx';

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
  return (
    <nav aria-label={label} className="flex shrink-0 gap-4 overflow-x-auto border-b border-line">
      {tabs.map(({ id, label: word, meta, href }) => (
        <a
          key={id}
          href={href}
          aria-current={id === current ? 'page' : undefined}
          className={clsx(
            '-mb-px flex h-8 shrink-0 items-center gap-1.5 border-b-2 no-underline focus-visible:focus-ring-inset pointer-coarse:h-10',
            id === current
              ? 'border-accent text-text'
              : 'border-transparent text-text-2 hover:text-text forced-colors:border-b-0',
          )}
        >
          {word}
          {meta !== undefined && <span className="type-mono text-text-3"> {meta}</span>}
        </a>
      ))}
    </nav>
  );
}
