import { clsx } from 'clsx';
import { useContext, type ReactNode } from 'react';
import { TableHostContext, useTableHost } from './data-table/table-context.ts';
import { PageBannerContext } from './page-banner.ts';

export interface PageProps {
  readonly title: ReactNode;
  /** One muted sentence below the title. */
  readonly lead?: ReactNode;
  readonly actions?: ReactNode;
  /** The content fills the window's height and scrolls inside, as a long table does. */
  readonly fill?: boolean;
  /** The lead has a row of its own with room for a long sentence, so that nothing moves when it changes. */
  readonly isSteady?: boolean;
  readonly children: ReactNode;
}

/** The shared layout of all screens, so that the title is in the same position everywhere. */
export function Page({ title, lead, actions, fill = false, isSteady = false, children }: PageProps) {
  const [host, slotRef] = useTableHost(false);
  const banner = useContext(PageBannerContext);
  return (
    <div
      className={clsx(
        '@container flex flex-col gap-4 p-3 wrap-break-word in-data-[density=compact]:gap-2 sm:not-in-data-[density=compact]:p-5',
        fill && 'h-full min-h-0 in-data-auto-height:max-h-[calc(100*var(--vh))] low:min-h-120',
      )}
    >
      <TableHostContext value={host}>
        <header
          className={clsx('flex flex-wrap items-start justify-between gap-x-4', isSteady ? 'gap-y-0.5' : 'gap-y-2')}
        >
          <div className={clsx('min-w-0', isSteady && 'min-h-7 pointer-coarse:min-h-9')}>
            <h1 className="type-title wrap-anywhere" tabIndex={-1} data-page-title="">
              {title}
            </h1>
            {lead !== undefined && !isSteady && <p className="text-text-2">{lead}</p>}
          </div>
          {/* Without actions and without a table, this leaves no gap. */}
          <div className="flex flex-wrap items-center gap-2 has-[>:only-child:empty]:hidden">
            {actions}
            <div ref={slotRef} className="flex gap-2 empty:hidden" />
          </div>
          {isSteady && <p className="min-h-[3lh] basis-full text-text-2 @lg:min-h-[2lh] @5xl:min-h-lh">{lead}</p>}
        </header>
        {banner}
        {children}
      </TableHostContext>
    </div>
  );
}
