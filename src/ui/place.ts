import { computePosition, flip, offset, shift, size, type Middleware, type Placement } from '@floating-ui/react-dom';

/** The least distance from the window's edges (px). */
const padding = 8;

/** For an element that can scroll: it gets shorter instead of covering its anchor. */
export const fitHeight = size({
  padding,
  apply({ elements, availableHeight }) {
    elements.floating.style.maxHeight = `${String(availableHeight)}px`;
  },
});

/** Places a fixed element at its anchor, inside the window. Not a hook, so that a closed element costs nothing. */
export async function place(element: HTMLElement, anchor: Element, placement: Placement, fit?: Middleware) {
  const middleware = [offset(4), flip({ padding, crossAxis: false }), fit, shift({ padding, crossAxis: true })];
  const { scrollTop } = element;
  // Once shortened, it would seem to fit on that side for good.
  element.style.maxHeight = '';
  const { x, y } = await computePosition(anchor, element, { strategy: 'fixed', placement, middleware });
  element.style.left = `${String(x)}px`;
  element.style.top = `${String(y)}px`;
  element.scrollTop = scrollTop;
}
