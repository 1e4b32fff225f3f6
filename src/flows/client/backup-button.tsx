import { lazy, Suspense, useState } from 'react';
import type { StreamKey } from '../../domain/base/ids';
import { useJob } from '../../state/use-job';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

const BackupDialog = lazy(async () => ({ default: (await import('./backup-dialog')).BackupDialog }));

/** Opens the backup dialog. A backup continues while the dialog is closed, and the label shows its state. */
export function BackupButton({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const { view } = useJob('backup', stream);
  const [open, setOpen] = useState(false);
  const isRunning = view.state === 'starting' || view.state === 'running';
  const isReady = view.state === 'ended' && view.end.kind === 'done';
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        {t(isRunning ? 'backup:running' : isReady ? 'backup:ready' : 'backup:open')}
      </Button>
      {open && (
        <Suspense>
          <BackupDialog stream={stream} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  );
}
