import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';

/** Wheel or pinch distance per zoom step, in px. One wheel notch exceeds it; a pinch arrives as many small deltas. */
const step = 40;

export interface PointerPosition {
  readonly clientX: number;
  readonly clientY: number;
}

/** Zooms on Ctrl+wheel and on pinch, which browsers report the same way. At most one step per frame. */
export function useZoomWheel(
  ref: RefObject<HTMLElement | null>,
  onStep: (key: '+' | '-', at: PointerPosition) => void,
): void {
  const latest = useRef(onStep);
  useLayoutEffect(() => {
    latest.current = onStep;
  });
  useEffect(() => {
    const element = ref.current;
    let turned = 0;
    let frame = 0;
    const listener = (event: WheelEvent) => {
      if (!event.ctrlKey) return;
      event.preventDefault();
      const { clientX, clientY, deltaY } = event;
      // Some browsers report lines or pages instead of pixels.
      const delta = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? deltaY : Math.sign(deltaY) * step;
      turned = delta * turned < 0 ? delta : turned + delta;
      if (Math.abs(turned) < step) return;
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => {
        latest.current(turned < 0 ? '+' : '-', { clientX, clientY });
        turned = 0;
      });
    };
    // Not passive, so that the browser's own Ctrl+wheel zoom can be prevented.
    element?.addEventListener('wheel', listener, { passive: false });
    return () => {
      cancelAnimationFrame(frame);
      element?.removeEventListener('wheel', listener);
    };
  }, [ref]);
}
