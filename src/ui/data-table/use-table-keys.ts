import type { KeyboardEvent, RefObject } from 'react';

interface Scrolling {
  readonly scrollToIndex: (index: number) => void;
}

/** Returns the row that a key moves to; `null` if it is not a navigation key. */
export function rowAfterKey(key: string, at: number, rows: number): number | null {
  const last = rows - 1;
  switch (key) {
    case 'j':
    case 'ArrowDown':
      return Math.min(at + 1, last);
    case 'k':
    case 'ArrowUp':
      return Math.max(at - 1, 0);
    case 'PageDown':
      return Math.min(at + 20, last);
    case 'PageUp':
      return Math.max(at - 20, 0);
    case 'Home':
      return 0;
    case 'End':
      return last;
    default:
      return null;
  }
}

/** Moves the focus between rows, including those not rendered yet. Enter opens a row. */
export function useTableKeys<Row>(
  grid: RefObject<HTMLElement | null>,
  virtual: Scrolling,
  rows: readonly Row[],
  rowKey: (row: Row) => string,
  active: number,
  onActive: (key: string) => void,
): (event: KeyboardEvent) => void {
  return (event) => {
    const target = event.target;
    if (!(target instanceof HTMLElement) || target.getAttribute('role') !== 'row') return;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Enter') {
      // If the link opens a dialog, the same key press would otherwise activate its close button.
      event.preventDefault();
      target.querySelector('a')?.click();
      return;
    }
    const to = rowAfterKey(event.key, active, rows.length);
    const row = to === null ? undefined : rows[to];
    if (to === null || row === undefined) return;
    event.preventDefault();
    onActive(rowKey(row));
    virtual.scrollToIndex(to);
    focusWhenDrawn(grid, to, 10);
  };
}

/** A distant row renders only after the list has scrolled, a few frames later. */
function focusWhenDrawn(grid: RefObject<HTMLElement | null>, index: number, frames: number) {
  const row = grid.current?.querySelector<HTMLElement>(`[data-index="${String(index)}"]`);
  if (row) row.focus();
  else if (frames > 0) {
    requestAnimationFrame(() => {
      focusWhenDrawn(grid, index, frames - 1);
    });
  }
}
