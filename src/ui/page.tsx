import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { TableHostContext, useTableHost } from './data-table/table-context';

export interface PageProps {
  readonly title: ReactNode;
  /** One muted sentence below the title. */
  readonly lead?: ReactNode;
  readonly actions?: ReactNode;
  /** The content fills the window's height and scrolls inside, as a long table does. */
  readonly fill?: boolean;
  readonly children: ReactNode;
}

/** The shared layout of all screens, so that the title is in the same position everywhere. */
export function Page({ title, lead, actions, fill = false, children }: PageProps) {
  const [host, slotRef] = useTableHost(false);
  return (
    <div
      className={clsx(
        '@container flex flex-col gap-4 p-3 in-data-[density=compact]:gap-2 sm:not-in-data-[density=compact]:p-5',
        fill && 'h-full min-h-0 in-data-auto-height:max-h-[calc(100*var(--vh))]',
      )}
    >
      <TableHostContext value={host}>
        <header className="flex flex-wrap items-start justify-between gap-x-4 gap-y-2">
          <div className="min-w-0">
            <h1 className="type-title wrap-anywhere" tabIndex={-1} data-page-title="">
              {title}
            </h1>
            {lead !== undefined && <p className="text-text-2">{lead}</p>}
          </div>
          {/* Without actions and without a table, this leaves no gap. */}
          <div className="flex flex-wrap items-center gap-2 has-[>:only-child:empty]:hidden">
            {actions}
            <div ref={slotRef} className="flex gap-2 empty:hidden" />
          </div>
        </header>
        {children}
      </TableHostContext>
    </div>
  );
}
