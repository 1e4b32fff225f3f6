import { useState, type PointerEvent } from 'react';
import type { Period } from '#lib/period.ts';

/** A shorter movement is a click (px). */
const minDistance = 6;
const minLength = 10_000;

/**
 * Selects a period by dragging across a chart. `handlers` go on a positioned element, and `selection` into it. `plotOf`:
 * where the axis is on the screen. A finger keeps moving the cross-hair.
 */
export function useDrag(
  axis: Period,
  plotOf: () => Pick<DOMRect, 'left' | 'width'> | undefined,
  onPeriod: (period: Period) => void,
) {
  const [drag, setDrag] = useState<{ left: number; width: number; start: number; end: number } | null>(null);
  const shareAt = ({ clientX }: PointerEvent) => {
    const plot = plotOf();
    return plot === undefined ? NaN : (clientX - plot.left) / plot.width;
  };
  const timeAt = (share: number) => Math.round((axis.from + share * (axis.to - axis.from)) / 1000) * 1000;
  const [first, last] = drag ? [Math.min(drag.start, drag.end), Math.max(drag.start, drag.end)] : [0, 0];
  const isSelecting = drag !== null && (last - first) * drag.width >= minDistance;

  const handlers = {
    onPointerDownCapture(event: PointerEvent) {
      const [plot, start] = [plotOf(), shareAt(event)];
      const isOnLink = event.target instanceof Element && event.target.closest('a') !== null;
      if (!plot || event.pointerType === 'touch' || event.button !== 0 || isOnLink || !(start >= 0 && start <= 1))
        return;
      // The time axis would take the focus, and keep its cross-hair.
      event.preventDefault();
      event.currentTarget.setPointerCapture(event.pointerId);
      setDrag({
        left: plot.left - event.currentTarget.getBoundingClientRect().left,
        width: plot.width,
        start,
        end: start,
      });
    },
    onPointerMoveCapture(event: PointerEvent) {
      if (drag) setDrag({ ...drag, end: Math.min(Math.max(shareAt(event), 0), 1) });
    },
    onPointerUp() {
      if (isSelecting) onPeriod({ from: timeAt(first), to: Math.max(timeAt(last), timeAt(first) + minLength) });
    },
    onLostPointerCapture: () => setDrag(null),
  };
  const selection = isSelecting && (
    <span
      className="pointer-events-none absolute inset-y-0 border-x border-accent bg-accent/15"
      style={{ left: drag.left + first * drag.width, width: (last - first) * drag.width }}
    />
  );
  return { handlers, selection };
}
