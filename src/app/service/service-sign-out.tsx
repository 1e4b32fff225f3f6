import { useState } from 'react';
import { confirmInterrupt } from '#state/actions/work-in-progress.ts';
import { signOutOfService } from '#state/sign-in/service-access.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Signs this browser out. The service stays connected to the cluster. `failure` says why it did not work. */
export function useServiceSignOut() {
  const { t } = useTranslation();
  const [fault, setFault] = useState<Awaited<ReturnType<typeof signOutOfService>>>(null);
  return {
    signOut: async () => {
      setFault(null);
      if (await confirmInterrupt()) setFault(await signOutOfService());
    },
    failure: fault !== null && (
      <p role="alert" className="type-small basis-full text-crit-ink">
        {t(`service:signOutFailed.${fault}`)}
      </p>
    ),
  };
}

export function ServiceSignOut() {
  const { t } = useTranslation();
  const { signOut, failure } = useServiceSignOut();
  return (
    <>
      <Button onClick={() => void signOut()}>{t('service:signOut')}</Button>
      {failure}
    </>
  );
}
