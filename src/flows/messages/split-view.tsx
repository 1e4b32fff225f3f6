import { clsx } from 'clsx';
import { X } from 'lucide-react';
import { useEffect, useId, useRef, type ReactNode } from 'react';
import { IconButton } from '#ui/button.tsx';
import { offerFocus } from '#ui/offer-focus.ts';
import { useTranslation } from '#ui/translate.ts';

/** A search bar above a list, and beside both the item that is open. On a phone, that item takes their place. */
export function SplitView({ bar, children }: { readonly bar: ReactNode; readonly children: ReactNode }) {
  return (
    <div className="group/split grid min-h-0 flex-1 grid-cols-[minmax(0,1fr)_auto] grid-rows-[auto_minmax(15rem,1fr)]">
      <div className={clsx('col-start-1 flex min-w-0 flex-col gap-2 pb-1', givesWay)}>{bar}</div>
      {children}
    </div>
  );
}

const givesWay = '@max-4xl:group-has-data-side-pane/split:hidden';

/** The list of a {@link SplitView}, or what stands in its place. */
export function ListPane({ children, footer }: { readonly children: ReactNode; readonly footer?: ReactNode }) {
  return (
    <div className={clsx('col-start-1 row-start-2 flex min-h-0 min-w-0 flex-col', givesWay)}>
      {children}
      {footer !== undefined && <div className="shrink-0 border-t border-line pt-2">{footer}</div>}
    </div>
  );
}

interface SidePaneProps {
  readonly title: ReactNode;
  readonly testId: string;
  /** For two values side by side. */
  readonly isWide?: boolean;
  /** Beside the title. */
  readonly tools?: ReactNode;
  /** At the bottom, always in view. */
  readonly actions: ReactNode;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The open item of a {@link SplitView}. */
export function SidePane({ title, testId, isWide = false, tools, actions, onClose, children }: SidePaneProps) {
  const { t } = useTranslation();
  const heading = useId();
  const pane = useRef<HTMLElement>(null);
  const content = useRef<HTMLDivElement>(null);
  // Where it takes the place of the list, it also takes the focus.
  useEffect(() => {
    if (pane.current?.previousElementSibling?.getClientRects().length === 0) offerFocus(content.current);
  }, []);
  return (
    <section
      ref={pane}
      aria-labelledby={heading}
      data-side-pane=""
      data-testid={testId}
      className={clsx(
        'col-span-2 col-start-1 row-span-2 row-start-1 flex min-h-0 min-w-0 flex-col border-line',
        '@4xl:col-span-1 @4xl:col-start-2 @4xl:ml-5 @4xl:border-l @4xl:pl-5',
        isWide ? '@4xl:w-[48cqw]' : '@4xl:w-[36cqw]',
      )}
    >
      <div className="flex min-h-9 shrink-0 items-center gap-1">
        <h2 id={heading} className="type-lead mr-auto line-clamp-2 min-w-0 font-medium wrap-anywhere">
          {title}
        </h2>
        {tools}
        <IconButton label={t('ui:close')} onClick={onClose}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
      <div ref={content} tabIndex={-1} className="min-h-0 flex-1 overflow-y-auto pb-2 focus-visible:focus-ring-inset">
        {children}
      </div>
      <div className="flex shrink-0 flex-wrap gap-2 border-t border-line pt-2 empty:hidden">{actions}</div>
    </section>
  );
}
