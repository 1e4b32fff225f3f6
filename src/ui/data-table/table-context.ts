import { createContext, use, useCallback, useEffect, useMemo, useState } from 'react';

/** What a page, panel or dialog offers to the tables inside it. */
export interface TableHost {
  /** Receives the Columns and Export buttons. */
  readonly slot: HTMLElement | null;
  /** The buttons show only their icons. */
  readonly isCompact: boolean;
  /** This host, or one around it, tells the user that its figures are incomplete. */
  readonly isPartial: boolean;
  /** Returns a function that takes the mark away. */
  readonly markPartial: () => () => void;
}

export const TableHostContext = createContext<TableHost>({
  slot: null,
  isCompact: true,
  isPartial: false,
  markPartial: () => () => undefined,
});

/** Returns the value for {@link TableHostContext}, and the ref of its slot. */
export function useTableHost(isCompact: boolean): readonly [TableHost, (slot: HTMLElement | null) => void] {
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  const [marks, setMarks] = useState(0);
  const isPartial = use(TableHostContext).isPartial || marks > 0;
  const markPartial = useCallback(() => {
    setMarks((count) => count + 1);
    return () => setMarks((count) => count - 1);
  }, []);
  const host = useMemo(() => ({ slot, isCompact, isPartial, markPartial }), [slot, isCompact, isPartial, markPartial]);
  return [host, setSlot];
}

/** Part of a notice that figures are incomplete. While it is mounted, the exports of the tables nearby say so too. */
export function MarkExportsPartial(): null {
  const { markPartial } = use(TableHostContext);
  useEffect(() => markPartial(), [markPartial]);
  return null;
}

/** Where the rows of all tables come from. */
export interface TableOrigin {
  readonly cluster: string | null;
  /** Updates have stopped, so the rows are the last known ones. */
  readonly isStale: boolean;
  /** The id of a column that is hidden by default while it is the same in all rows. */
  readonly uniform?: string | undefined;
}

export const TableOriginContext = createContext<TableOrigin>({ cluster: null, isStale: false });
