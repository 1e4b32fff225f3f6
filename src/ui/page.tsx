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
  /** The screens of one object. They share the title's row, and the lead goes below it. */
  readonly tabs?: ReactNode;
  readonly children: ReactNode;
}

/** The shared layout of all screens, so that the title is in the same position everywhere. */
export function Page({ title, lead, actions, fill = false, tabs, children }: PageProps) {
  const hasTabs = tabs !== undefined;
  const [host, slotRef] = useTableHost(hasTabs);
  const banner = useContext(PageBannerContext);
  const heading = (
    <h1 className="type-title wrap-anywhere" tabIndex={-1} data-page-title="">
      {title}
    </h1>
  );
  const tools = <div ref={slotRef} className="flex gap-2 empty:hidden" />;
  return (
    <div
      className={clsx(
        '@container flex flex-col gap-4 p-3 wrap-break-word in-data-[density=compact]:gap-2 sm:not-in-data-[density=compact]:px-6 sm:not-in-data-[density=compact]:py-4',
        hasTabs && 'pt-0!',
        fill && 'h-full min-h-0 in-data-auto-height:max-h-[calc(100*var(--vh))] low:min-h-120',
      )}
    >
      <TableHostContext value={host}>
        {hasTabs ? (
          <>
            <header className="flex shrink-0 flex-wrap justify-between gap-x-6 shadow-[inset_0_-1px_var(--line)] @4xl:grid @4xl:grid-cols-[fit-content(30%)_minmax(0,1fr)_auto]">
              <div className="flex min-h-13 min-w-0 items-center py-1.5 *:min-w-0">{heading}</div>
              <div className="flex min-w-0 basis-full *:min-w-0 *:flex-1 @max-4xl:order-last">{tabs}</div>
              <div className="flex flex-wrap items-center gap-2">
                {tools}
                {actions}
              </div>
            </header>
            {/* With room for a long sentence, so that nothing moves when it changes. */}
            {lead !== undefined && (
              <p className="min-h-[3lh] shrink-0 text-text-2 @lg:min-h-[2lh] @5xl:min-h-lh">{lead}</p>
            )}
          </>
        ) : (
          <header className="flex flex-wrap items-start justify-between gap-x-4 gap-y-2">
            <div className="min-w-0">
              {heading}
              {lead !== undefined && <p className="text-text-2">{lead}</p>}
            </div>
            {/* Without actions and without a table, this leaves no gap. */}
            <div className="flex flex-wrap items-center gap-2 has-[>:only-child:empty]:hidden @max-lg:has-[input]:w-full @max-lg:*:has-[input,select]:grow">
              {actions}
              {tools}
            </div>
          </header>
        )}
        {banner}
        {children}
      </TableHostContext>
    </div>
  );
}
