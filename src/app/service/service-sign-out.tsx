import { LogOut } from 'lucide-react';
import { useState } from 'react';
import { confirmInterrupt } from '#state/actions/work-in-progress.ts';
import { signOutOfService } from '#state/sign-in/service-access.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Signs this browser out. The service stays connected to the cluster. */
export function ServiceSignOut({ isLabelled = false }: { readonly isLabelled?: boolean }) {
  const { t } = useTranslation();
  const [fault, setFault] = useState<Awaited<ReturnType<typeof signOutOfService>>>(null);
  const signOut = async () => {
    setFault(null);
    if (await confirmInterrupt()) setFault(await signOutOfService());
  };
  return (
    <>
      {isLabelled ? (
        <Button onClick={() => void signOut()}>{t('service:signOut')}</Button>
      ) : (
        <IconButton label={t('service:signOut')} onClick={() => void signOut()}>
          <LogOut size={15} aria-hidden />
        </IconButton>
      )}
      {fault !== null && (
        <p role="alert" className="type-small basis-full text-crit-ink">
          {t(`service:signOutFailed.${fault}`)}
        </p>
      )}
    </>
  );
}
