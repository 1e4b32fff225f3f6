import { lazy, Suspense, useState } from 'react';
import type { StreamKey } from '../../domain/base/ids';
import { useMayRun } from '../../state/use-person';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

const SealDialog = lazy(async () => ({ default: (await import('./seal-dialog')).SealDialog }));

/** Opens the plan to seal a stream. An open dialog stays open so that its outcome can be read. */
export function SealButton({ stream, offered }: { readonly stream: StreamKey; readonly offered: boolean }) {
  const { t } = useTranslation();
  const isAllowed = useMayRun('streamUpdate');
  const [isOpen, open] = useState(false);
  return (
    <>
      {offered && isAllowed && <Button onClick={() => open(true)}>{t('messages:seal')}</Button>}
      {isOpen && (
        <Suspense>
          <SealDialog stream={stream} onClose={() => open(false)} />
        </Suspense>
      )}
    </>
  );
}
