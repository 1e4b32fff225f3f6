import {
  useCallback,
  useDeferredValue,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
} from 'react';

const maxRowsAtOnce = 1_000;

/** The rows that are ticked, by key. Rows that a filter hides stay ticked. */
export interface RowChoice {
  readonly keys: ReadonlySet<string>;
  readonly onChange: (keys: ReadonlySet<string>) => void;
  /** The table has only the first rows so far. */
  readonly isLoading?: boolean;
}

interface ChoiceControls {
  readonly coverage: 'none' | 'some' | 'all';
  /** Keeps its identity, so that only the rows that change are rendered again. */
  readonly toggle: (key: string, isRange: boolean) => void;
  readonly toggleAll: () => void;
  /** x or Space ticks a row, with Shift a range; Shift and an arrow extends; Ctrl+A ticks all; Escape none. */
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** `isCurrent`: the rows have caught up with the table's data and filter. Ticking all of them waits for that. */
export function useRowChoice<Row>(
  choice: RowChoice | undefined,
  rows: readonly Row[],
  rowKey: (row: Row) => string,
  isCurrent: boolean,
): ChoiceControls {
  const keys = choice?.keys;
  const anchor = useRef<string | null>(null);
  // The wish for all rows ends with the next change of the keys, whoever makes it.
  const [keysAtWish, setKeysAtWish] = useState<typeof keys | null>(null);
  const wantsAll = keysAtWish === keys;
  const latest = useRef({ choice, rows, rowKey });
  useLayoutEffect(() => {
    latest.current = { choice, rows, rowKey };
  });
  const coverage = useMemo(() => {
    if (wantsAll) return 'all';
    const ticked = keys === undefined || keys.size === 0 ? 0 : rows.filter((row) => keys.has(rowKey(row))).length;
    return ticked === 0 ? 'none' : ticked === rows.length ? 'all' : 'some';
  }, [wantsAll, keys, rows, rowKey]);
  const toggle = useCallback((key: string, isRange: boolean) => {
    const now = latest.current;
    if (now.choice === undefined) return;
    const range = isRange ? between(now.rows.map(now.rowKey), anchor.current, key) : [key];
    anchor.current = key;
    now.choice.onChange(changed(now.choice.keys, range, !now.choice.keys.has(key)));
  }, []);
  const set = (some: readonly Row[], isTicked: boolean) =>
    choice?.onChange(changed(choice.keys, some.map(rowKey), isTicked));
  // Ticking thousands of rows gets a task of its own, after that of the key press.
  const hasTime = useDeferredValue(wantsAll) || rows.length <= maxRowsAtOnce;
  const isAllDue = wantsAll && hasTime && isCurrent && choice?.isLoading !== true;
  const tickAll = useEffectEvent(() => set(rows, true));
  useLayoutEffect(() => {
    if (isAllDue) tickAll();
  }, [isAllDue]);
  const onKeyDown = (event: KeyboardEvent) => {
    const { row: key, index } = event.target instanceof HTMLElement ? event.target.dataset : {};
    if (choice === undefined || key === undefined || event.altKey) return;
    const pressed = `${event.ctrlKey || event.metaKey ? 'ctrl+' : ''}${event.key.toLowerCase()}`;
    const at = Number(index);
    if (pressed === 'x' || pressed === ' ') toggle(key, event.shiftKey);
    else if (pressed === 'ctrl+a') setKeysAtWish(keys);
    else if (pressed === 'escape' && (wantsAll || choice.keys.size > 0)) choice.onChange(new Set());
    else if (pressed === 'arrowdown' && event.shiftKey) set(rows.slice(at, at + 2), true);
    else if (pressed === 'arrowup' && event.shiftKey) set(rows.slice(Math.max(at - 1, 0), at + 1), true);
    else return;
    event.preventDefault();
  };
  return {
    coverage,
    toggle,
    toggleAll: () => (coverage === 'all' ? set(rows, false) : setKeysAtWish(keys)),
    onKeyDown,
  };
}

/** Both ends included. Only `to` if `from` is no longer listed. */
function between(keys: readonly string[], from: string | null, to: string): readonly string[] {
  const [a, b] = [from === null ? -1 : keys.indexOf(from), keys.indexOf(to)];
  return a < 0 ? [to] : keys.slice(Math.min(a, b), Math.max(a, b) + 1);
}

function changed(keys: ReadonlySet<string>, some: readonly string[], isTicked: boolean): ReadonlySet<string> {
  const next = new Set(keys);
  for (const key of some) {
    if (isTicked) next.add(key);
    else next.delete(key);
  }
  return next;
}
