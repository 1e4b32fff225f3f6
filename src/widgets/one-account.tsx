import { createContext, use } from 'react';
import { Name } from './name';

export const OneAccountContext = createContext(false);

/** Whether all streams are in the same account, so that naming it says nothing. */
export function useHasOneAccount(): boolean {
  return use(OneAccountContext);
}

/** `APP / ` before a stream's name, if the cluster has several accounts. */
export function AccountPrefix({ name, isShort = false }: { readonly name: string; readonly isShort?: boolean }) {
  if (useHasOneAccount()) return null;
  return (
    <>
      <Name text={name} among={isShort ? 'account' : undefined} className="max-w-2/5 shrink-0 text-text-3" />
      <span className="shrink-0 whitespace-pre-wrap text-text-3"> / </span>
    </>
  );
}
