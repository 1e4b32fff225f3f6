/** Runs in the page: why a sighted user could not tell where the focus is, or `null` if they can. */
export function focusFault(): string | null {
  const focused = document.activeElement;
  if (focused === null || focused === document.body) return 'nothing has the focus';
  const name = focused.outerHTML.slice(0, 200);
  const isRinged = (element: Element | null) => element !== null && getComputedStyle(element).outlineStyle !== 'none';
  // A heading or a new page takes the focus only to be read out, and a text field shows its caret.
  const needsRing = !focused.matches('h1, h2, main[data-quiet], [role=combobox]');
  if (needsRing && !isRinged(focused) && !isRinged(focused.closest('label'))) return `no focus ring on ${name}`;
  const shown = focused.matches('.sr-only') ? (focused.closest('label') ?? focused) : focused;
  const isOnTop = [...shown.getClientRects()].some((box) => {
    const [left, right] = [Math.max(box.left, 0), Math.min(box.right, innerWidth)];
    const [top, bottom] = [Math.max(box.top, 0), Math.min(box.bottom, innerHeight)];
    return [0.1, 0.5, 0.9].some((share) =>
      shown.contains(document.elementFromPoint(left + (right - left) * share, top + (bottom - top) * share)),
    );
  });
  return isOnTop ? null : `out of view or covered: ${name}`;
}

/** Runs in the page: the key that leads towards an element, or `null` once it has the focus. */
export function keyTowards(target: Element): string | null {
  const focused = document.activeElement ?? document.body;
  if (focused === target) return null;
  const isAhead = (focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  const shares = (selector: string) => target.closest(selector)?.contains(focused) === true;
  if (shares('[role=menu]')) return isAhead ? 'ArrowDown' : 'ArrowUp';
  // In a text field, `j` is a letter.
  if (target.matches('[data-index]') && !focused.matches('textarea, input:not([type=checkbox])'))
    return shares('[role=grid]') && focused.matches('[data-index]') && !isAhead ? 'k' : 'j';
  return isAhead ? 'Tab' : 'Shift+Tab';
}
