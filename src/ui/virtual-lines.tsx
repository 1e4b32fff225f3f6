import { useVirtualizer } from '@tanstack/react-virtual';
import { useRef, type ReactNode } from 'react';

interface VirtualLinesProps {
  /** The accessible name of the text. */
  readonly label: string;
  readonly count: number;
  readonly line: (index: number) => ReactNode;
}

/** The line height of `type-mono`, in px. */
const lineHeight = 16;

/** Fixed-height lines of text, of which only the visible ones render. Scrolls by keyboard. */
export function VirtualLines({ label, count, line }: VirtualLinesProps) {
  const scroller = useRef<HTMLDivElement>(null);
  // The library mutates its return value, so the React Compiler must skip this component.
  // oxlint-disable-next-line react/incompatible-library
  const virtual = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => lineHeight,
    overscan: 20,
    initialRect: { width: 600, height: 480 },
  });
  return (
    <div
      ref={scroller}
      role="group"
      aria-label={label}
      tabIndex={0}
      className="type-mono max-h-[calc(60*var(--vh))] min-h-0 overflow-auto p-2 focus-visible:focus-ring-inset"
    >
      <div className="relative" style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map((item) => (
          <div
            key={item.index}
            className="absolute top-0 left-0 min-w-full whitespace-pre"
            style={{ transform: `translateY(${String(item.start)}px)`, height: lineHeight }}
          >
            {line(item.index)}
          </div>
        ))}
      </div>
    </div>
  );
}
