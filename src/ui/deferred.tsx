import { useDeferredValue, type ReactNode } from 'react';

/**
 * Renders its children for the first time in short tasks, after what surrounds them. React renders in a single task
 * whatever a new address or the engine causes, which is too long for a page with many panels.
 */
export function Deferred({ children }: { readonly children: ReactNode }) {
  return useDeferredValue(true, false) ? children : null;
}
