import { clsx } from 'clsx';
import { X } from 'lucide-react';
import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { IconButton } from './button.tsx';
import { TableHostContext, useTableHost } from './data-table/table-context.ts';
import { FooterSlot } from './footer-slot.tsx';
import { pageSubject } from './page-subject.ts';
import { placeInVisibleBand } from './visible-band.ts';

export interface DialogProps {
  readonly title: ReactNode;
  /** A line below the title, which says where the dialog acts. */
  readonly context?: ReactNode;
  readonly closeLabel: string;
  readonly onClose: () => void;
  /** `wide`: for a table. `drawer`: full height at the right edge, so that an action appears next to its target. */
  readonly place?: 'middle' | 'wide' | 'top' | 'drawer';
  /** Buttons at the lower right, the safe one first. The content adds its own after them with `InFooter`. */
  readonly actions?: ReactNode;
  /** A link at the lower left, beside the actions. */
  readonly aside?: ReactNode;
  /** Contains input that would be lost, so a click outside does not close it. */
  readonly holdsText?: boolean;
  /** Hides the close button and shows the title only to screen readers. For palettes. */
  readonly bare?: boolean;
  readonly children: ReactNode;
}

const places = {
  middle: 'm-auto w-[32rem] rounded-panel border',
  wide: 'm-auto w-[64rem] rounded-panel border',
  top: 'mx-auto mt-[calc(var(--band,100vh)*0.12)] mb-auto w-[36rem] rounded-panel border',
  drawer: 'mr-0 ml-auto h-[var(--band,100dvh)] max-h-dvh w-[35rem] border-l',
};

/**
 * A modal built on the native `<dialog>`, which traps the focus, makes the rest inert, closes on Escape and restores
 * the focus. Open while mounted.
 */
export function Dialog(props: DialogProps) {
  const { title, context, closeLabel, onClose, actions, aside, children } = props;
  const { place = 'middle', holdsText = false, bare = false } = props;
  const [footer, setFooter] = useState<HTMLElement | null>(null);
  const dialog = useRef<HTMLDialogElement>(null);
  // Dragging a text selection out of the dialog ends in a click outside it, which must not close it.
  const pressed = useRef<EventTarget | null>(null);
  const heading = useId();
  const subject = bare ? null : pageSubject();
  const [host, slotRef] = useTableHost(true);
  useEffect(() => {
    const element = dialog.current;
    const before = document.activeElement;
    if (element === null) return undefined;
    const show = () => {
      if (!element.open) element.showModal();
    };
    // Showing moves the focus, which would scroll the page around a frame to wherever the dialog is.
    const stopPlacing = window.parent === window ? null : placeInVisibleBand(element, show);
    if (stopPlacing === null) show();
    return () => {
      stopPlacing?.();
      element.close();
      if (before instanceof HTMLElement) before.focus();
    };
  }, []);
  return (
    <dialog
      ref={dialog}
      aria-labelledby={heading}
      aria-description={subject ?? undefined}
      onCancel={(event) => {
        // A file input reports a closed picker by the same event.
        if (event.target !== dialog.current) return;
        event.preventDefault();
        onClose();
      }}
      onPointerDown={(event) => {
        pressed.current = event.target;
      }}
      onClick={(event) => {
        const isBeside = event.target === dialog.current && pressed.current === dialog.current;
        if (isBeside && !holdsText) onClose();
      }}
      className={clsx(
        'max-h-[calc(var(--band,100dvh)-2rem)] max-w-full overflow-hidden border-line-strong bg-panel text-text shadow-overlay backdrop:bg-scrim focus-visible:focus-ring-inset',
        places[place],
      )}
    >
      <div className="flex h-full max-h-[inherit] flex-col">
        <header
          className={
            bare ? 'sr-only' : 'flex shrink-0 items-start gap-2 pt-4 pr-3 pb-2 pl-5 [@media(height<30rem)]:py-1'
          }
        >
          <div className="min-w-0 flex-1">
            <h2 id={heading} className="type-title wrap-anywhere [@media(height<30rem)]:type-strong">
              {title}
            </h2>
            <div className="flex flex-wrap items-center gap-x-2 text-text-2 wrap-anywhere">
              {context}
              {subject !== null && (
                <span
                  data-testid="dialog-subject"
                  className="type-strong rounded-control bg-accent-tint px-1.5 text-text"
                >
                  {subject}
                </span>
              )}
            </div>
          </div>
          <div ref={slotRef} className="flex" />
          {!bare && (
            <IconButton label={closeLabel} onClick={onClose}>
              <X size={16} aria-hidden />
            </IconButton>
          )}
        </header>
        {/* It may hold only text, and must scroll by keyboard all the same. */}
        <div
          tabIndex={bare ? undefined : 0}
          className={clsx('min-h-0 flex-1 overflow-y-auto focus-visible:focus-ring-inset', !bare && 'px-5 pt-1 pb-4')}
        >
          <TableHostContext value={host}>
            <FooterSlot value={actions === undefined ? undefined : footer}>{children}</FooterSlot>
          </TableHostContext>
        </div>
        {actions !== undefined && (
          <footer className="flex shrink-0 flex-wrap items-center justify-end gap-2 border-t border-line px-5 py-3">
            {actions}
            <div ref={setFooter} className="contents" />
            <span className="order-first mr-auto flex empty:hidden">{aside}</span>
          </footer>
        )}
      </div>
    </dialog>
  );
}
