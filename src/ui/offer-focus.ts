/** Moves the focus in answer to a navigation. A frame that follows its host's leaves the focus there. */
export function offerFocus(element: HTMLElement | null, options?: FocusOptions): void {
  if (parent === window || document.hasFocus()) element?.focus(options);
}
