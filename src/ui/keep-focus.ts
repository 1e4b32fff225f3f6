/** Parts of a page from whose start Tab can go on. */
const regions = 'li, form, section, aside, dialog, [tabindex]';

/** Whether the user's last input was a key. Styles read the same attribute. */
export const isByKey = () => document.documentElement.hasAttribute('data-by-key');

/**
 * When the control with the focus is removed, as a button is once it has done its work, browsers leave a keyboard user
 * with no focus at all. This gives it to the nearest region that is left, and never to another button, which a
 * repeated Enter would press. Lasts until `signal` aborts.
 */
export function keepFocus(signal?: AbortSignal): void {
  // The focused element and its ancestors, as they were while it was in the document.
  let path: readonly HTMLElement[] = [];
  const removals = new MutationObserver(() => {
    const [lost] = path;
    if (lost?.isConnected !== false) return;
    removals.disconnect();
    if (isByKey() && document.activeElement === document.body && document.hasFocus()) focusNear(lost, path);
  });
  const on = (type: string, listener: (event: Event) => void) =>
    document.addEventListener(type, listener, { capture: true, ...(signal && { signal }) });
  // A frame hears only the release of the Tab that enters it.
  for (const type of ['keydown', 'keyup', 'pointerdown'])
    on(type, () => document.documentElement.toggleAttribute('data-by-key', type !== 'pointerdown'));
  on('focusin', (event) => {
    path = event.composedPath().filter((target) => target instanceof HTMLElement);
    removals.disconnect();
    for (const ancestor of path.slice(1)) removals.observe(ancestor, { childList: true });
  });
}

function focusNear(lost: HTMLElement, path: readonly HTMLElement[]): void {
  const region = path.find((element) => element.isConnected && element.matches(regions));
  if (region === undefined) return;
  // Each of an object's tabs is a page of its own, which draws the tabs anew.
  const tab = region.querySelector<HTMLElement>('nav [aria-current=page]');
  if (tab !== null && tab.getAttribute('href') === lost.getAttribute('href')) {
    tab.focus();
    return;
  }
  if (!region.hasAttribute('tabindex')) region.tabIndex = -1;
  region.focus({ preventScroll: true });
}
