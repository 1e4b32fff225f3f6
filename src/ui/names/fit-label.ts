/*
 * An element keeps its full text, which is what is laid out, found, read aloud and copied. While that overflows, the
 * class `fitted` paints `data-label` in its place. So a label never changes the room that it was made for.
 */

/** `room` changes whenever `fits` does. */
type MakeLabel = (fits: (label: string) => boolean, room: string) => string;

/** In ms. The remaining labels follow in another task; until then `data-fitting` hides their cut-off text. */
const maxTaskLength = 8;

const fitted = new Map<Element, MakeLabel>();
let observer: ResizeObserver | null = null;
let range: Range | null = null;
let ruler: CanvasRenderingContext2D | null = null;

/** A ref callback's body. Labels are made after layout and before painting. */
export function fitLabel(element: HTMLElement, makeLabel: MakeLabel): () => void {
  observer ??= startObserving();
  fitted.set(element, makeLabel);
  observer?.observe(element);
  return () => {
    fitted.delete(element);
    observer?.unobserve(element);
  };
}

function startObserving(): ResizeObserver | null {
  // A document without fonts has no layout.
  if (!Reflect.has(document, 'fonts')) return null;
  document.fonts.addEventListener('loadingdone', () => fit([...fitted.keys()]));
  document.addEventListener('copy', () => selectWholeNames(getSelection()));
  return new ResizeObserver((entries) => fit(entries.map(({ target }) => target)));
}

function fit(elements: readonly Element[]): void {
  // All are read before any is written, or each would cost a layout.
  const overflows = elements.flatMap((element) => overflowOf(element) ?? []);
  const end = performance.now() + maxTaskLength;
  const labels = new Map<Element, string | undefined>();
  for (const overflow of overflows) {
    labels.set(overflow.element, labelFor(overflow));
    if (performance.now() > end) break;
  }
  const late = new Set(overflows.slice(labels.size).map(({ element }) => element));
  for (const element of elements) {
    const label = labels.get(element);
    element.toggleAttribute('data-fitting', late.has(element));
    if (label !== undefined) element.setAttribute('data-label', label);
    else if (!late.has(element)) element.removeAttribute('data-label');
  }
  if (late.size > 0) setTimeout(() => fit([...late]));
}

/** Lengths are in px. */
interface Overflow {
  readonly element: Element;
  readonly room: number;
  readonly needed: number;
}

function overflowOf(element: Element): Overflow | null {
  const length = getComputedStyle(element).writingMode === 'horizontal-tb' ? 'width' : 'height';
  const text = (range ??= new Range());
  text.selectNodeContents(element);
  const [room, needed] = [element.getBoundingClientRect()[length], text.getBoundingClientRect()[length]];
  // A range would keep the element in memory, and slow down changes to it.
  text.selectNode(document.head);
  return needed > room + 0.5 ? { element, room, needed } : null;
}

function labelFor({ element, room, needed }: Overflow): string | undefined {
  const style = getComputedStyle(element);
  const widthOf = measurer(`${style.fontWeight} ${style.fontSize} ${style.fontFamily}`);
  // Makes up for what a canvas does not know, such as letter spacing and zoom.
  const scale = Math.max(1, needed / widthOf(element.textContent));
  return fitted.get(element)?.((label) => widthOf(label) * scale <= room, `${room} ${needed}`);
}

/** Returns a function for the width of a text in px. */
function measurer(font: string): (text: string) => number {
  const context = (ruler ??= document.createElement('canvas').getContext('2d'));
  if (context !== null) context.font = font;
  return (text) => context?.measureText(text).width ?? 0;
}

/** The part of a shortened name that is selected is not the part that is seen. */
function selectWholeNames(selection: Selection | null): void {
  if (selection === null || selection.isCollapsed) return;
  const range = selection.getRangeAt(0);
  const isShortened = (node: Node) => node.parentElement?.hasAttribute('data-label') === true;
  if (isShortened(range.startContainer)) range.setStartBefore(range.startContainer);
  if (isShortened(range.endContainer)) range.setEndAfter(range.endContainer);
}
