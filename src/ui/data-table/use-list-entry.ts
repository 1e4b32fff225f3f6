import { useEffect, useState, type RefObject } from 'react';
import { isTyping } from '#ui/keys.ts';

/**
 * Moves the focus into a list from anywhere on its page: with `j` or `k`, with Enter if no control has the focus, and
 * with Enter or the down arrow from a filter. `isSettled`: the rows on screen are those of the current filter.
 */
export function useListEntry(grid: RefObject<HTMLElement | null>, isSettled: boolean): void {
  // Where the key was pressed, until the rows are ready.
  const [origin, setOrigin] = useState<{ readonly element: Element | null } | null>(null);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!asksForList(event) || nextList() !== grid.current) return;
      event.preventDefault();
      setOrigin({ element: document.activeElement });
    };
    // On the window, so that whatever else uses the key has had it.
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [grid]);
  useEffect(() => {
    if (origin === null || !isSettled) return;
    const rows = [...(grid.current?.querySelectorAll<HTMLElement>('[data-index]') ?? [])];
    // A grid that is drawn takes the focus itself.
    const entry = rows.find(({ tabIndex }) => tabIndex === 0) ?? rows[0] ?? grid.current;
    if (document.activeElement === origin.element) entry?.focus();
    queueMicrotask(() => setOrigin(null));
  }, [grid, origin, isSettled]);
}

function asksForList(event: KeyboardEvent): boolean {
  const { key, target } = event;
  if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return false;
  if (!(target instanceof Element) || target.closest('[popover], [role=menu]') !== null) return false;
  if (target.matches('[data-filter]')) return key === 'Enter' || key === 'ArrowDown';
  if (key === 'Enter') return target.matches('body, main');
  return (key === 'j' || key === 'k') && (!isTyping(event) || target.matches('[type=checkbox]'));
}

/** The list that has or follows the focus, else the first. An open dialog hides the lists behind it. */
function nextList(): Element | undefined {
  const lists = [...(document.querySelector('dialog[open]') ?? document).querySelectorAll('[role=grid][data-list]')];
  const focused = document.activeElement ?? document.body;
  const follows = (list: Element) => (focused.compareDocumentPosition(list) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
  return lists.find((list) => list.contains(focused) || follows(list)) ?? lists[0];
}
