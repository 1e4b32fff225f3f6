import { clsx } from 'clsx';
import { useId, type ReactNode } from 'react';
import { TableHostContext, useTableHost } from './data-table/table-context.ts';

export interface PanelProps {
  readonly title: ReactNode;
  /** Shown next to the title, for example a count or a term. */
  readonly meta?: ReactNode;
  /** A control or value at the right end of the header. */
  readonly right?: ReactNode;
  /** `none` for content with its own padding, such as tables and lists with full-width rules. */
  readonly padding?: 'normal' | 'none';
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

/** A titled region. It has no frame: a line below its title, or the lines of its rows, set it apart. */
export function Panel({ title, meta, right, padding = 'normal', className, children }: PanelProps) {
  const heading = useId();
  const [host, slotRef] = useTableHost(true);
  return (
    <section aria-labelledby={heading} className={clsx('@container flex min-w-0 flex-col', className)}>
      <TableHostContext value={host}>
        <header
          className={clsx(
            'flex min-h-9 flex-wrap items-center gap-x-2.5 gap-y-1 py-1',
            padding === 'normal' && 'border-b border-line',
          )}
        >
          <h2 id={heading} className="type-section min-w-0 wrap-anywhere">
            {title}
          </h2>
          {meta !== undefined && <div className="type-label min-w-0 truncate text-text-3">{meta}</div>}
          <div
            className={clsx(
              'ml-auto flex max-w-full flex-wrap items-center justify-end gap-2',
              right === undefined && 'has-[>:empty]:hidden',
            )}
          >
            {right}
            <div ref={slotRef} className="-my-1.5 -mr-1.5 flex empty:hidden" />
          </div>
        </header>
        <div className={clsx('flex min-h-0 min-w-0 flex-1 flex-col', padding === 'normal' ? 'py-3' : 'bleed')}>
          {children}
        </div>
      </TableHostContext>
    </section>
  );
}
