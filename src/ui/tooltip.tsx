import { useId, useRef, type ReactNode } from 'react';
import { place } from './place.ts';

export interface TooltipProps {
  /** Shown on hover and focus. */
  readonly text: ReactNode;
  /** The anchor. It gets its own tab stop, so that the text does not require a pointer. */
  readonly children: ReactNode;
  /** Set to `false` if `children` contains a control. */
  readonly focusable?: boolean;
}

/** Shows extra text on hover and focus, in the browser's top layer so that nothing clips it. Escape closes it. */
export function Tooltip({ text, children, focusable = true }: TooltipProps) {
  const id = useId();
  const bubble = useRef<HTMLSpanElement>(null);
  const show = (anchor: HTMLElement) => {
    const element = bubble.current;
    if (element === null || element.matches(':popover-open')) return;
    element.showPopover();
    void place(element, anchor, 'bottom-start');
  };
  const hide = () => bubble.current?.hidePopover();
  return (
    <span
      tabIndex={focusable ? 0 : undefined}
      aria-describedby={id}
      className="inline-flex max-w-full items-center rounded-control"
      onPointerEnter={(event) => {
        show(event.currentTarget);
      }}
      onPointerLeave={hide}
      onFocus={(event) => {
        show(event.currentTarget);
      }}
      onBlur={hide}
      onKeyDown={(event) => {
        if (event.key === 'Escape') hide();
      }}
    >
      {children}
      <span
        ref={bubble}
        id={id}
        role="tooltip"
        popover="manual"
        className="type-small pointer-events-none fixed m-0 w-max max-w-[min(20rem,100%-16px)] rounded-control wrap-anywhere whitespace-pre-line border border-line-strong bg-raised px-2 py-1 text-text shadow-overlay"
      >
        {text}
      </span>
    </span>
  );
}
