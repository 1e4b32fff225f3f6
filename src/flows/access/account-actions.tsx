import type { AccountReachability } from '#domain/session/access/account-route.ts';
import { useAccountAccess, useAccountCalls } from '#state/account/use-access.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { AccountSignIn } from './account-sign-in.tsx';

/** Adds, replaces and closes an account's own connection. */
export function AccountActions({ reach: { id, name, own } }: { readonly reach: AccountReachability }) {
  const { t } = useTranslation();
  const { disconnect } = useAccountCalls();
  const isRemembered = useAccountAccess()?.remembered?.includes(id) === true;
  return (
    <>
      {isRemembered && own === null && <p className="text-text-2">{t('access:restoring')}</p>}
      <AccountSignIn account={id} alternative="credentials">
        {(own !== null || isRemembered) && (
          <Button onClick={() => void disconnect(id)}>{t('access:disconnect', { name: nameInWidth(name, 24) })}</Button>
        )}
      </AccountSignIn>
    </>
  );
}
