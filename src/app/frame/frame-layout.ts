import type { Edge } from '#sdk/protocol.ts';
import type { Send } from './host-link.ts';

/** In CSS pixels. A 320 px phone leaves this much inside a host's margins. */
export const minWidth = 280;
const minHeight = 200;
const maxHeight = 20_000;
/** A dialog lies above the content and adds nothing to its height, but needs room. */
const dialogHeight = 640;
/** Changes of height within this time are sent as one (ms). */
const heightDelay = 100;

/** Calls back now and on each resize. A hidden frame has no width, and is not too narrow. */
export function watchWidth(onChange: (isTooNarrow: boolean) => void): void {
  const measure = () => onChange(innerWidth > 0 && innerWidth < minWidth);
  addEventListener('resize', measure);
  measure();
}

export function reportHeight(send: Send): void {
  let last = 0;
  let timer: ReturnType<typeof setTimeout> | null = null;
  const measure = () => {
    timer = null;
    const least = document.querySelector('dialog[open]') === null ? minHeight : dialogHeight;
    const px = Math.min(Math.max(Math.ceil(document.body.getBoundingClientRect().height), least), maxHeight);
    if (px !== last) send('height', { px });
    last = px;
  };
  const measureSoon = () => void (timer ??= setTimeout(measure, heightDelay));
  new ResizeObserver(measureSoon).observe(document.body);
  // A dialog takes the focus when it opens, and gives it up when it closes.
  for (const type of ['focusin', 'focusout']) addEventListener(type, measureSoon);
  measureSoon();
}

/** The browser moves the focus out by itself, so a host that ignores this message traps nobody. */
export function reportFocusExit(send: Send): void {
  let edge: Edge | null = null;
  window.addEventListener('keydown', ({ key, shiftKey, altKey, ctrlKey, metaKey }) => {
    edge = key !== 'Tab' || altKey || ctrlKey || metaKey ? null : shiftKey ? 'first' : 'last';
  });
  for (const type of ['focusin', 'keyup']) addEventListener(type, () => (edge = null));
  addEventListener('blur', () => {
    if (edge !== null) send('focus-exit', { edge });
    edge = null;
  });
}

export function focusEdge(edge: Edge): void {
  const within = document.querySelector('dialog:modal') ?? document;
  const candidates = [
    ...within.querySelectorAll<HTMLElement>('a[href], button, input, select, textarea, summary, [tabindex]'),
  ].filter((element) => element.tabIndex >= 0);
  // Hidden, disabled and inert elements decline.
  for (const element of edge === 'first' ? candidates : candidates.toReversed()) {
    element.focus();
    if (document.activeElement === element) return;
  }
}
