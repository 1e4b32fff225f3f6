import { Name } from './name.tsx';
import { useHasOneAccount } from './one-account.ts';

/** `APP / ` before a stream's name, if the cluster has several accounts. */
export function AccountPrefix({ name, isShort = false }: { readonly name: string; readonly isShort?: boolean }) {
  if (useHasOneAccount()) return null;
  return (
    <>
      <Name text={name} among={isShort ? 'account' : undefined} className="max-w-[max(40%,5em)] shrink-0 text-text-3" />
      <span className="shrink-0 whitespace-pre-wrap text-text-3"> / </span>
    </>
  );
}
