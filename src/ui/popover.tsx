import { autoUpdate } from '@floating-ui/react-dom';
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
import { fitHeight, place } from './place.ts';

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
    const anchor = frame.current;
    const panel = popover.current;
    if (!isOpen || anchor === null || panel === null) return;
    const placement = align === 'left' ? 'bottom-start' : 'bottom-end';
    return autoUpdate(anchor, panel, () => void place(panel, anchor, placement, fitHeight));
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
        className="type-body fixed inset-auto m-0 w-[256px] max-w-[calc(100%-16px)] overflow-y-auto rounded-panel border border-line-strong bg-panel p-1 text-text shadow-overlay empty:invisible"
      >
        {isOpen && children?.(() => document.getElementById(id)?.hidePopover())}
      </div>
    </div>
  );
}
