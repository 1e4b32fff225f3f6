import { createContext, use } from 'react';

export const OneAccountContext = createContext(false);

/** Whether all streams are in the same account, so that naming it says nothing. */
export function useHasOneAccount(): boolean {
  return use(OneAccountContext);
}
