import { useId } from 'react';

/** Props for controls that replace each other, such as Start and Stop. Each takes over the focus of the one before. */
export function useSharedFocus(): { readonly id: string; readonly autoFocus: boolean } {
  const id = useId();
  // While the next one is rendered, the one before is still in the document.
  return { id, autoFocus: document.activeElement?.id === id };
}
