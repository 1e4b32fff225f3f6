import { clsx } from 'clsx';
import {
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type ButtonHTMLAttributes,
  type KeyboardEventHandler,
  type ReactNode,
} from 'react';

export interface PopoverProps {
  readonly label: string;
  readonly role?: 'dialog' | 'menu';
  readonly onOpened?: (popover: HTMLElement) => void;
  readonly onKeyDown?: KeyboardEventHandler<HTMLElement>;
  readonly align: 'left' | 'right';
  readonly className?: string | undefined;
  /** Renders the button, with these attributes. */
  readonly trigger: (attributes: ButtonHTMLAttributes<HTMLButtonElement>) => ReactNode;
  /** Called only while the popover is open. */
  readonly children?: ((close: () => void) => ReactNode) | undefined;
}

/**
 * A button that opens a small panel in the browser's top layer. The native popover closes on Escape and on a click
 * outside, follows its button in the tab order, and returns the focus to it.
 */
export function Popover(props: PopoverProps) {
  const { label, role = 'dialog', align, className, trigger, onOpened, onKeyDown, children } = props;
  const id = useId();
  const frame = useRef<HTMLDivElement>(null);
  const popover = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    if (!isOpen) return;
    const follow = () => {
      if (popover.current && frame.current) place(popover.current, frame.current.getBoundingClientRect(), align);
    };
    follow();
    addEventListener('resize', follow);
    addEventListener('scroll', follow, true);
    return () => {
      removeEventListener('resize', follow);
      removeEventListener('scroll', follow, true);
    };
  }, [isOpen, align]);
  return (
    <div ref={frame} className={clsx('flex', className)}>
      {trigger({ popoverTarget: id, 'aria-haspopup': role, 'aria-expanded': isOpen })}
      <div
        ref={popover}
        id={id}
        popover="auto"
        role={role}
        aria-label={isOpen ? label : undefined}
        // The content stays until it is closed: the browser returns the focus only if it is still inside.
        onBeforeToggle={({ newState }) => newState === 'open' && setOpen(true)}
        onToggle={({ newState, currentTarget }) => {
          setOpen(newState === 'open');
          if (newState === 'open') onOpened?.(currentTarget);
        }}
        onKeyDown={onKeyDown}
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

/** Aligns the popover with an edge of its button, below it unless there is little room, and inside the window. */
function place({ style }: HTMLElement, anchor: DOMRect, align: PopoverProps['align']) {
  const px = (length: number) => `${String(length)}px`;
  const below = innerHeight - anchor.bottom;
  const isBelow = below >= Math.min(enoughHeight, anchor.top);
  style.left = px(Math.max(align === 'left' ? anchor.left : anchor.right - width, margin));
  style.top = isBelow ? px(anchor.bottom + 4) : 'auto';
  style.bottom = isBelow ? 'auto' : px(innerHeight - anchor.top + 4);
  style.maxHeight = px((isBelow ? below : anchor.top) - 4 - margin);
}
