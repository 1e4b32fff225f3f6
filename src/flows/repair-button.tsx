import { lazy, Suspense, useState } from 'react';
import { isUnderReplicated } from '../domain/actions/preconditions/group';
import type { StreamModel } from '../domain/cluster/model/cluster-model';
import { useMayRun } from '../state/use-person';
import { Button } from '../ui/button';
import { useTranslation } from '../ui/translate';
import type { RepairDialogProps } from './repair-dialog';

const RepairDialog = lazy(async () => ({ default: (await import('./repair-dialog')).RepairDialog }));

/** Shown for an under-replicated stream that has a leader. */
export function RepairButton({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const isAllowed = useMayRun('streamScale');
  const [opened, setOpened] = useState<Omit<RepairDialogProps, 'onClose'> | null>(null);
  const { key, name, configuredReplicas: replicas } = stream;
  return (
    <>
      {isAllowed && isUnderReplicated(stream) && replicas !== null && (
        <Button onClick={() => setOpened({ stream: key, name, replicas })}>{t('actions:repair.button')}</Button>
      )}
      {opened !== null && (
        <Suspense>
          <RepairDialog {...opened} onClose={() => setOpened(null)} />
        </Suspense>
      )}
    </>
  );
}
