import { lazy, Suspense, useState } from 'react';
import type { AccountReachability } from '../domain/session/access/account-route';
import { useAccountCalls } from '../state/account/use-access';
import { Button } from '../ui/button';
import { useTranslation } from '../ui/translate';
import { nameInWidth } from '../widgets/text-width';

const AccountDialog = lazy(async () => ({ default: (await import('./account-dialog')).AccountDialog }));

/** Buttons to add, replace and close an account's own connection. */
export function AccountActions({ reach }: { readonly reach: AccountReachability }) {
  const { t } = useTranslation();
  const { disconnect } = useAccountCalls();
  const [open, setOpen] = useState(false);
  const name = nameInWidth(reach.name, 24);
  return (
    <div className="flex flex-wrap gap-2">
      <Button onClick={() => setOpen(true)}>{t(reach.own === null ? 'access:add' : 'access:replace', { name })}</Button>
      {reach.own !== null && (
        <Button onClick={() => void disconnect(reach.id)}>{t('access:disconnect', { name })}</Button>
      )}
      {open && (
        <Suspense>
          <AccountDialog account={reach.id} name={reach.name} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </div>
  );
}
