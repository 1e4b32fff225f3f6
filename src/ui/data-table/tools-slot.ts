import { createContext, useMemo, useState } from 'react';

/** Where the tables inside a page, panel or dialog put their Columns and Export buttons. */
export interface ToolsSlot {
  readonly element: HTMLElement | null;
  /** The buttons show only their icons. */
  readonly isCompact: boolean;
}

export const ToolsSlotContext = createContext<ToolsSlot>({ element: null, isCompact: true });

/** Returns the value for {@link ToolsSlotContext}, and the ref of the element that receives the buttons. */
export function useToolsSlot(isCompact: boolean): readonly [ToolsSlot, (element: HTMLElement | null) => void] {
  const [element, setElement] = useState<HTMLElement | null>(null);
  return [useMemo(() => ({ element, isCompact }), [element, isCompact]), setElement];
}
