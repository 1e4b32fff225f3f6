import { useId, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { Button, IconButton } from './button';

export interface PopoverButtonProps {
  readonly label: string;
  /** Tells screen readers what the button applies to. */
  readonly description?: string;
  readonly icon: ReactNode;
  /** Shows only the icon, as it always does in a narrow container. */
  readonly isCompact: boolean;
  /** Called only while the popover is open. Without it, the button is disabled. */
  readonly children?: ((close: () => void) => ReactNode) | undefined;
}

/**
 * A button that opens a small panel in the browser's top layer. The native popover closes on Escape and on a click
 * outside, follows its button in the tab order, and returns the focus to it.
 */
export function PopoverButton({ label, description, icon, isCompact, children }: PopoverButtonProps) {
  const id = useId();
  const frame = useRef<HTMLDivElement>(null);
  const popover = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    if (!isOpen) return;
    const follow = () => {
      if (popover.current && frame.current) place(popover.current, frame.current.getBoundingClientRect());
    };
    follow();
    addEventListener('resize', follow);
    addEventListener('scroll', follow, true);
    return () => {
      removeEventListener('resize', follow);
      removeEventListener('scroll', follow, true);
    };
  }, [isOpen]);
  const trigger = {
    popoverTarget: id,
    disabled: children === undefined,
    'aria-haspopup': 'dialog',
    'aria-expanded': isOpen,
    'aria-description': description,
  } as const;
  return (
    <div ref={frame} className="flex">
      {isCompact ? (
        <IconButton label={label} {...trigger}>
          {icon}
        </IconButton>
      ) : (
        <Button {...trigger}>
          {icon}
          <span className="@max-lg:sr-only">{label}</span>
        </Button>
      )}
      <div
        ref={popover}
        id={id}
        popover="auto"
        role="dialog"
        aria-label={isOpen ? label : undefined}
        // The content stays until it is closed: the browser returns the focus only if it is still inside.
        onBeforeToggle={({ newState }) => newState === 'open' && setOpen(true)}
        onToggle={({ newState }) => setOpen(newState === 'open')}
        onBlur={({ currentTarget, relatedTarget }) => {
          // The focus has moved on to a control that the popover might cover.
          if (relatedTarget?.matches(':focus-visible') && !frame.current?.contains(relatedTarget))
            currentTarget.hidePopover();
        }}
        style={{ width }}
        className="type-body fixed inset-auto m-0 overflow-y-auto rounded-panel border border-line-strong bg-panel p-1 text-text shadow-overlay empty:invisible"
      >
        {isOpen && children?.(() => document.getElementById(id)?.hidePopover())}
      </div>
    </div>
  );
}

/** In px. */
const width = 256;
const margin = 8;
const enoughHeight = 320;

/** Aligns the popover with its button's right edge, below it unless there is little room, and inside the window. */
function place({ style }: HTMLElement, anchor: DOMRect) {
  const px = (length: number) => `${String(length)}px`;
  const below = innerHeight - anchor.bottom;
  const isBelow = below >= Math.min(enoughHeight, anchor.top);
  style.left = px(Math.max(anchor.right - width, margin));
  style.top = isBelow ? px(anchor.bottom + 4) : 'auto';
  style.bottom = isBelow ? 'auto' : px(innerHeight - anchor.top + 4);
  style.maxHeight = px((isBelow ? below : anchor.top) - 4 - margin);
}
